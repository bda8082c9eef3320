FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends rabbitmq-server && rm -rf /var/lib/apt/lists/* \
    && echo '[rabbitmq_management].' > /etc/rabbitmq/enabled_plugins
ENV HOME=/var/lib/rabbitmq PATH=/usr/lib/rabbitmq/bin:$PATH
USER rabbitmq
CMD ["sh", "-c", "umask 077; rm -f ~/.erlang.cookie; echo -n $COOKIE > ~/.erlang.cookie; exec rabbitmq-server"]
