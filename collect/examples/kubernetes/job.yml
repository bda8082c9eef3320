# Runs `failover` inside the cluster. Its image needs Node, kubectl, and this folder as /test, with its packages and the toolkit installed.
apiVersion: v1
kind: ServiceAccount
metadata: { name: failover }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: failover }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: failover, namespace: default }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: failover }
spec:
  backoffLimit: 0 # a test that fails must not hit the cluster again
  template:
    spec:
      serviceAccountName: failover
      restartPolicy: Never
      terminationGracePeriodSeconds: 120 # time to lift an open fault
      containers:
        - name: failover
          image: failover-example:1
          workingDir: /test
          env: [{ name: NODE_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
          resources: { requests: { cpu: "1" } } # a load without CPU time falls behind, and its runs are flagged
          command:
            - sh
            - -ec
            - |
              account=/var/run/secrets/kubernetes.io/serviceaccount
              kubectl config set-cluster here --server=https://$KUBERNETES_SERVICE_HOST --certificate-authority=$account/ca.crt
              kubectl config set-credentials job --token="$(cat $account/token)"
              kubectl config set-context kind-failover --cluster=here --user=job
              exec node_modules/.bin/dqlite-reliability failover etcd-on-kubernetes.ts --hit kind-failover --max-disruption 15s --max-lost 0
