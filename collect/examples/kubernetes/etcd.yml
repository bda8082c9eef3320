# Three etcd pods for a test cluster: they take any client, without a password. Clients use the Service `db`.
# The Services come first, because the pods find each other by the variables that Kubernetes makes of them.
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { type: NodePort, selector: { app: etcd }, ports: [{ port: 2379, nodePort: 30379 }] }
---
apiVersion: v1
kind: Service
metadata: { name: peer-0 }
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: etcd-0 }
  ports: [{ name: client, port: 2379, nodePort: 30380 }, { name: peer, port: 2380, nodePort: 30390 }]
---
apiVersion: v1
kind: Service
metadata: { name: peer-1 }
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: etcd-1 }
  ports: [{ name: client, port: 2379, nodePort: 30381 }, { name: peer, port: 2380, nodePort: 30391 }]
---
apiVersion: v1
kind: Service
metadata: { name: peer-2 }
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: etcd-2 }
  ports: [{ name: client, port: 2379, nodePort: 30382 }, { name: peer, port: 2380, nodePort: 30392 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd }
spec:
  replicas: 3
  serviceName: db
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: etcd } }
  template:
    metadata: { labels: { app: etcd } }
    spec:
      shareProcessNamespace: true # otherwise etcd is process 1, which `kubectl exec` cannot freeze
      containers:
        - name: etcd
          image: etcd-example:1
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - >-
              echo $$$$ > /data/pid; exec etcd --name etcd-$(N) --data-dir /data/etcd --logger zap --log-outputs stderr,/data/etcd.log
              --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$PEER_$(N)_SERVICE_HOST:2380
              --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$PEER_$(N)_SERVICE_HOST:2379
              --initial-cluster etcd-0=http://$PEER_0_SERVICE_HOST:2380,etcd-1=http://$PEER_1_SERVICE_HOST:2380,etcd-2=http://$PEER_2_SERVICE_HOST:2380
          env: [{ name: "N", valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }]
          readinessProbe: { httpGet: { path: /health, port: 2379 }, periodSeconds: 1 }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
