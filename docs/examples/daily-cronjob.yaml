# Runs daily.sh on Kubernetes. Create it in Kafka's namespace, with your pod names, an image that has sh, gzip and kubectl, and a
# volume claim kraft-captures. Kafka has to write server.log to a file, and not only to its console.
# The right to exec gives full access to those pods. First run:
#
#   kubectl create configmap kraft-collect --from-file=daily.sh --from-file=collect.sh
#   kubectl create serviceaccount kraft-collect
#   kubectl create role kraft-collect --verb=get,create --resource=pods,pods/exec \
#       --resource-name=controller-0 --resource-name=controller-1 --resource-name=controller-2
#   kubectl create rolebinding kraft-collect --role=kraft-collect --serviceaccount=NAMESPACE:kraft-collect
apiVersion: batch/v1
kind: CronJob
metadata: {name: kraft-collect}
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 3600
      template:
        spec:
          serviceAccountName: kraft-collect
          restartPolicy: Never
          securityContext: {runAsUser: 1001, fsGroup: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: collect
              image: IMAGE
              command: [sh, /scripts/daily.sh, /data, controller-0, controller-1, controller-2]
              env: [{name: VIA, value: kubectl}, {name: LOGS, value: /var/lib/kafka}]
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: scripts, mountPath: /scripts}, {name: data, mountPath: /data}]
          volumes:
            - {name: scripts, configMap: {name: kraft-collect}}
            - {name: data, persistentVolumeClaim: {claimName: kraft-captures}}
