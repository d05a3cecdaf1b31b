# Mounts the volume of a pod that keeps crashing, read-only. Fill in NODE, CLAIM and the user, and then:
#
#   umask 077; set -C
#   kubectl create -f copy-pod.yaml
#   umask 077; kraft-audit collect | kubectl exec -i kraft-copy -- sh -s -- /data > controller1.tar
#
# A volume with the access mode ReadWriteOncePod cannot be mounted twice: take a volume snapshot and mount that.
# An emptyDir volume can only be copied on the Kubernetes node, below /var/lib/kubelet/pods/UID/volumes.
apiVersion: v1
kind: Pod
metadata: {name: kraft-copy}
spec:
  nodeName: NODE                       # kubectl get pod POD -o wide
  restartPolicy: Never
  securityContext: {runAsUser: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}   # the user of the Kafka pod
  containers:
    - name: copy
      image: busybox
      command: [sleep, "3600"]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: data, mountPath: /data, readOnly: true}]
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: CLAIM, readOnly: true}
