/**
 * Finds Kafka's nodes in Compose files, Kubernetes manifests and env files, and works out the settings that each image makes of
 * its variables. The values are still raw here, and can be secret.
 */
package kraftaudit.reader.deployment;
