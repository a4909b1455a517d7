import type { Deployment } from '../deploying/find-deployment'
import { oneLine } from './safe-console'

/** Warns on standard error about deployments’ old brick versions, ranges and feeds. */
export function printOutdated(
  deployments: readonly Pick<Deployment, 'name' | 'outdatedBricks' | 'overrulingRanges' | 'feedWarnings'>[],
): void {
  for (const { name, feedWarnings = [] } of deployments)
    for (const { message, remedy } of feedWarnings) console.error(oneLine(`Warning for “${name}”: ${message} ${remedy}`))
  const lines = deployments.flatMap(({ name, outdatedBricks = [], overrulingRanges = [] }) => [
    ...outdatedBricks.map(
      ({ title, version, newestVersion, message }) =>
        `“${name}” runs version ${version} of ${title}, whose newest is ${newestVersion}. ${message}`,
    ),
    ...overrulingRanges.map(
      ({ title, node, message }) => `In “${name}”, the range of ${title} (${node}) holds even if all sources agree. ${message}`,
    ),
  ])
  for (const line of new Set(lines)) console.error(oneLine(`Warning: ${line}`))
  if (lines.length > 0)
    console.error('Upgrade on the deployment’s page, or edit the workflow file and run “phat deploy”. Feeds keep their addresses.')
}
