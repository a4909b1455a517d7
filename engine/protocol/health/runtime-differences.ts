import { listRuntimes, type NamedRuntime, type Runtime, versionText } from '../record/runtimes'

/**
 * Warns of the differences between nodes that can change a workflow’s results. `zones` are the time zones that it uses. The installation
 * counts too, because it computes due times and reports.
 */
export function runtimeDifferences(installation: Runtime, nodes: readonly NamedRuntime[], zones: readonly string[]) {
  const warnings: { code: string; message: string; remedy: string }[] = []
  const zoneList = [...new Set(zones)].join(', ')
  const earlier = nodes.filter(({ about }) => about && !about.runtime).map(({ name }) => name)
  if (earlier.length > 0)
    warnings.push({
      code: 'node_host_rules',
      message: `${earlier.join(', ')} ${earlier.length === 1 ? 'runs' : 'run'} a release before 0.4.0, which takes its rules for URLs, text encodings and Unicode from its version of Node.js. ${zoneList && `It also takes the rules for ${zoneList} from there. `}Members can disagree on some inputs.`,
      remedy: 'Ask them to upgrade Phat Bricks. The deployment needs no new signature.',
    })
  const pinned = [{ name: 'the installation', about: installation }, ...nodes].filter(({ about }) => about?.runtime)
  if (zoneList && pinned.some(({ about }) => about?.runtime?.tzdata !== installation.runtime?.tzdata))
    warnings.push({
      code: 'tzdata_differs',
      message: `The workflow uses ${zoneList}, and the time zone data differ: ${listRuntimes(pinned, ({ runtime }) => versionText(runtime?.tzdata ?? ''))}. Where the rules have changed, runs can fail or follow the old rules.`,
      remedy: 'Have the installation and all nodes upgraded to the same release.',
    })
  return warnings
}
