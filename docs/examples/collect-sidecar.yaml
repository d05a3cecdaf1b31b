# Add this container to the controllers' pods. IMAGE is built from the Containerfile of the packages, and runs as Kafka's user.
# "data" is Kafka's volume. "evidence" is a second volume for each pod, which has to outlive the first; allow 2 GiB for a quarter.
- name: kraft-collect
  image: IMAGE
  args: [collect, --into, /evidence, --follow, /var/lib/kafka]
  volumeMounts:
    - {name: data, mountPath: /var/lib/kafka, readOnly: true}
    - {name: evidence, mountPath: /evidence}
  securityContext: {runAsUser: 1001, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
  resources:
    requests: {cpu: 10m, memory: 128Mi}
    limits: {memory: 256Mi}
