import type { Deployment } from '@/app/_schemas'

/**
 * Returns the link to a deployment’s workflow in the editor, where `upgrade` preselects this deployment among the workflow’s. It is
 * undefined if the user cannot change the deployment that way.
 */
export const editorHrefOf = ({ id, status, role, workflow }: Deployment): string | undefined =>
  !workflow || workflow.deleted || role === 'viewer' || status === 'closed' ? undefined : `/w/${workflow.id}?upgrade=${id}`

/** Returns the link to the deploy sheet for another deployment of the same workflow and consumer, which writes to `chains`. */
export function newDeploymentHrefOf(deployment: Deployment, chains: readonly string[]): string | undefined {
  const presets = [
    ...chains.map((chain) => `&chain=${chain}`),
    ...Object.entries(deployment.consumer ?? {}).map(([field, value]) => `&consumer.${field}=${value}`),
  ]
  return editorHrefOf(deployment) && `/w/${deployment.workflowId}?upgrade=new&deploy=1${presets.join('')}`
}
