import { listRuntimes, type NamedRuntime, type Runtime, versionText } from '../record/runtimes'

/**
 * Warns of the differences between nodes that can change a workflow’s results. `zones` are the time zones that it uses. The installation
 * counts too, because it computes due times and reports.
 */
export function runtimeDifferences(installation: Runtime, nodes: readonly NamedRuntime[], zones: readonly string[]) {
  const warnings: { code: string; message: string; remedy: string }[] = []
  const zoneList = [...new Set(zones)].join(', ')
  const pinned = [{ name: 'the installation', about: installation }, ...nodes].filter(({ about }) => about?.runtime)
  if (zoneList && pinned.some(({ about }) => about?.runtime?.tzdata !== installation.runtime?.tzdata))
    warnings.push({
      code: 'tzdata_differs',
      message: `The workflow uses ${zoneList}, and the time zone data differ: ${listRuntimes(pinned, ({ runtime }) => versionText(runtime?.tzdata ?? ''))}. Where the rules have changed, runs can fail or follow the old rules.`,
      remedy: 'Have the installation and all nodes upgraded to the same release.',
    })
  return warnings
}
