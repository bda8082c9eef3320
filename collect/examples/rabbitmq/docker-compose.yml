# Three RabbitMQ nodes, for a quorum queue
x-rabbitmq: &rabbitmq
  build: .
  init: true
  environment:
    COOKIE: ${COOKIE:-change-me}
    # by default, the threads of an idle node spin, which three nodes on one machine cannot afford
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +sbwt none +sbwtdcpu none +sbwtdio none
  volumes: ["./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro"]

services:
  mq1: { <<: *rabbitmq, hostname: mq1 }
  mq2: { <<: *rabbitmq, hostname: mq2 }
  mq3: { <<: *rabbitmq, hostname: mq3 }
