import type { DeploymentOnNodes } from '../../adapters/prisma/queries/deployments-on-nodes'
import { ownerKeySchema } from '../../protocol/deploy/act'
import { addressOf } from '../../protocol/deploy/owner-key'

const MAX_LISTED = 20

/** The lines that tell an admin, after a restore, which deployments run on nodes and what their owners may have to do. */
export function recoveryHint(deployments: readonly DeploymentOnNodes[]): string[] {
  if (deployments.length === 0) return []
  const more = deployments.length - MAX_LISTED
  return [
    'These deployments run on operators’ nodes, from which they get their newest state:',
    ...deployments
      .slice(0, MAX_LISTED)
      .map(({ id, name, owner }) => `  ${id}  ${JSON.stringify(name)}, owned by ${addressOf(ownerKeySchema.parse(owner))}`),
    ...(more > 0 ? [`  and ${more} more`] : []),
    'An owner who has created, upgraded, paused, resumed or moved one since the backup must run this after the start, or choose “Recover from nodes” on the Deployments page:',
    '  npx --no-install phat recover --all --url URL --key-file KEY',
  ]
}
