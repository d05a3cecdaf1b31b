# Add this to the initContainers of the controllers' pods, on Kubernetes 1.29 or later. With restartPolicy: Always it keeps running,
# and is stopped only after Kafka has ended. An ordinary container would miss the last lines of a shutdown.
# IMAGE is built from the Containerfile of the packages, and runs as Kafka's user.
# "data" is Kafka's volume. "evidence" is a second volume for each pod, which has to outlive the first.
# "logs" is a volume that Kafka writes its text logs to. If it logs only to its console, add a file appender for server.log,
# because `check` needs the leader's log for an election that the collector could not follow.
#
# - Strimzi has no field for a sidecar, so an admission webhook has to add the container and its volume.
# - The Bitnami chart takes initContainers, but has no claim template for another volume. Add one by patching the StatefulSet, or mount
#   one ReadWriteMany claim with a subPathExpr for each pod.
#
# Alert on this command. Do not make it a probe, because a failing probe would take Kafka's pod out of service:
#
#   kubectl exec POD -c kraft-collect -- kraft-audit collect --status /evidence
#
- name: kraft-collect
  image: IMAGE
  restartPolicy: Always
  args: [collect, --into, /evidence, --follow, /var/lib/kafka]
  volumeMounts:
    - {name: data, mountPath: /var/lib/kafka, readOnly: true}
    - {name: logs, mountPath: /var/log/kafka, readOnly: true}
    - {name: evidence, mountPath: /evidence}
  securityContext:   # meets the restricted Pod Security Standard
    runAsUser: 1001
    runAsNonRoot: true
    readOnlyRootFilesystem: true
    allowPrivilegeEscalation: false
    capabilities: {drop: [ALL]}
    seccompProfile: {type: RuntimeDefault}
  resources:
    requests: {cpu: 10m, memory: 128Mi}
    limits: {memory: 256Mi}
