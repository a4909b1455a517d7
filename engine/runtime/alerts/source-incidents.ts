import type { Hex } from 'viem'
import { truncate } from '../../../bricks/kit'
import { APART_CODE } from '../../../bricks/kit/sources/note-key'
import type { Incident, IncidentFix } from '../../interfaces'
import { AVERAGED_CODE, type findLostSources, type LostSource } from '../../protocol/health/sources/lost-sources'
import type { PlannedSource } from '../../protocol/health/sources/source-plan'
import { countLeft, type SourceResult } from '../../protocol/health/sources/source-results'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

const COMPARE = 'Choose “Compare responses” on the deployment’s page.'
const MAX_NAMES_LENGTH = 300

/** Returns the incident of a lost source. Each source has a subject of its own, so that one loss does not hide the next. */
export function lostSourceIncident(
  deploymentId: Hex,
  { source, message, lost }: ReturnType<typeof findLostSources>[number],
  content: Pick<BundleContent, 'plan'>,
  catalogue: Catalogue,
): Incident {
  const { name, node, code, counts, reader, sinceMs } = lost
  const mend = withoutSource(source, content, catalogue)
  const why = message === null ? '.' : `: ${message.replace(/[^.!?]$/, '$&.')}`
  const repair = `Repair or replace the source${mend ? ', or leave it out' : ''}.`
  const incident: Incident = {
    deploymentId,
    subject: source.subject,
    code: 'source_gone',
    text: `${name} no longer counts in the brick “${node}” (${code})${why}${describeCounts(counts)}`,
    remedy: reader === undefined ? repair : `${COMPARE} ${repair}`,
    overText: `${name} is no longer a failing source.`,
    mend,
    sinceMs,
  }
  if (code === APART_CODE)
    return {
      ...incident,
      code: 'sources_apart',
      text: `${name} in the brick “${node}” differ by more than its max spread${why} Their median is still used.`,
      remedy: 'Compare the value with the markets. Correct a source that is wrong, or raise “Max spread” if the difference is normal.',
      overText: `${name} in the brick “${node}” agree again.`,
    }
  if (code !== AVERAGED_CODE) return incident
  return {
    ...incident,
    text: `${name} contradicts the other sources, so a wrong value may have been written (${code})${why}`,
    remedy: 'Correct the source that is wrong. In the editor, choose “Replace with one Sources brick”, which refuses such runs.',
  }
}

/** Names the sources behind failed runs in their incident. A run’s reason may only name the bricks that read them. */
export function withBlamedSources<Failed extends Incident>(incident: Failed, blamed: readonly SourceResult[]): Failed {
  const failed = blamed.flatMap(({ state, source }) => (state === 'failed' ? source : []))
  const remedy = blamed.some(({ reader }) => reader !== undefined) ? `${COMPARE} ${incident.remedy}` : incident.remedy
  const [first] = failed
  if (!first) return { ...incident, remedy }
  const counts = failed.every(({ pool }) => pool?.id === first.pool?.id) ? countLeft(first, failed) : undefined
  const names = truncate([...new Set(failed.map(({ name }) => name))].join(', '), MAX_NAMES_LENGTH)
  return { ...incident, remedy, text: `${names} failed.${describeCounts(counts)} ${incident.text}` }
}

function describeCounts(counts: LostSource['counts']): string {
  if (!counts) return ''
  const { left, total, needed } = counts
  const verbOf = (count: number) => (count === 1 ? 'is' : 'are')
  return ` ${left} of ${total} sources ${verbOf(left)} left${needed === undefined ? '' : `, and ${needed} ${verbOf(needed)} needed`}.`
}

/** Builds a fix that removes the source from a list in its brick’s settings. Null if the brick would then need a lower minimum. */
function withoutSource(
  { step, entry, name }: PlannedSource,
  { plan }: Pick<BundleContent, 'plan'>,
  catalogue: Catalogue,
): IncidentFix | null {
  const planned = plan.steps.find(({ id }) => id === step.node)
  const brick = planned && findBrick(catalogue, planned.brick, planned.version)
  if (!planned || !brick || !entry) return null
  const [path, list] = Object.entries(planned.config).find(([, value]) => Array.isArray(value) && value.includes(entry.id)) ?? []
  if (path === undefined || !Array.isArray(list)) return null
  const settings = { [path]: list.filter((one) => one !== entry.id) }
  const parsed = brick.config.safeParse({ ...planned.config, ...settings })
  if (!parsed.success || brick.check?.({ config: parsed.data, inputs: {} }).some(({ severity }) => severity !== 'warning')) return null
  return { title: `Leave ${name} out`, node: step.node, settings }
}
