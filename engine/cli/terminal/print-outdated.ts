import type { Deployment } from '../deploying/find-deployment'
import { oneLine } from './safe-console'

/** Warns on standard error about deployments’ changed bricks, ranges and feeds. */
export function printOutdated(
  deployments: readonly Pick<Deployment, 'name' | 'outdatedBricks' | 'overrulingRanges' | 'feedWarnings'>[],
): void {
  for (const { name, feedWarnings = [] } of deployments)
    for (const { message, remedy } of feedWarnings) console.error(oneLine(`Warning for “${name}”: ${message} ${remedy}`))
  const lines = deployments.flatMap(({ name, outdatedBricks = [], overrulingRanges = [] }) => [
    ...outdatedBricks.map(
      ({ title, version, newestVersion, message }) =>
        `“${name}” was signed with version ${version} of ${title}, which is now version ${newestVersion}. ${message}`,
    ),
    ...overrulingRanges.map(
      ({ title, node, message }) => `In “${name}”, the range of ${title} (${node}) holds even if all sources agree. ${message}`,
    ),
  ])
  for (const line of new Set(lines)) console.error(oneLine(`Warning: ${line}`))
  if (deployments.some(({ outdatedBricks = [] }) => outdatedBricks.length > 0))
    console.error('Confirm the changed bricks with “phat deployments upgrade-bricks ID --key-file KEY”. Feeds keep their addresses.')
  if (deployments.some(({ overrulingRanges = [] }) => overrulingRanges.length > 0))
    console.error('Review the ranges on the deployment’s page, or edit the workflow file and run “phat deploy”.')
}
