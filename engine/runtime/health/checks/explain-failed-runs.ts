import type { DeploymentActivity, WatchedDeployment } from '../../../adapters/prisma/store'
import { BRICK_ID, withBrickTitles } from '../../../protocol/evaluate/brick-titles'
import type { Problem } from '../../../protocol/health/findings/finding'
import { countLeft, sourcesToBlame } from '../../../protocol/health/sources/source-results'
import { hideNodeHosts } from '../../../protocol/record/hide-node-hosts'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { loadBrickNames } from '../../runs/load-brick-names'
import type { HealthDeps } from './check'
import { describeCounts, explainSource } from './explain-source'
import { loadSources } from './load-sources'

type Failing = WatchedDeployment['failing']

const FIRST_SENTENCE = /^(?:“[^”]*”|.)*?(?:\.(?= )|$)/s
/** A headline ends at a whole word, because a part of an RPC node’s host would escape redaction. */
const FIRST_WORDS = /^(?:\S{1,80}(?:\s+|$)){0,16}/
const cacheOf = createLruCachePerDeps<Promise<Partial<Problem>>>(5_000)

/** Says why a deployment’s last run failed, and what to do. The run’s own reason has bricks’ ids, and may not name the source. */
export async function explainFailedRuns(deps: HealthDeps, activity: DeploymentActivity, failing: Failing): Promise<Partial<Problem>> {
  if (!failing) return {}
  return cacheOf(deps.store).once(`${failing.lastRunId} ${failing.code} ${failing.runs} ${activity.version}`, () =>
    explain(deps, activity, failing),
  )
}

async function explain(deps: HealthDeps, activity: DeploymentActivity, failing: NonNullable<Failing>): Promise<Partial<Problem>> {
  const { runs, reason, remedy, lastRunId: runId } = failing
  const { content, resultsOf } = await loadSources(deps, activity.bundleId)
  const stepOf = (id?: string) => content.plan.steps.find((step) => step.id === id)
  const version = (await deps.store.run(runId))?.version ?? activity.version
  const names = await loadBrickNames(deps, activity.id, version)
  const cause = withBrickTitles(reason, content.plan.steps, deps.catalogue, names)
    .replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase())
    .replace(/[^.!?]$/, '$&.')
  const headline = headlineOf(cause)
  const detail = `${runs === 1 ? 'A run' : `${runs} runs in a row`} did not succeed.${cause === headline ? '' : ` ${cause}`}`
  const general = { ...(cause && { headline, detail }), ...(remedy && { remedy }) }
  if (version < activity.version)
    return { ...general, remedy: `Version ${activity.version} was deployed since. Its first run will show whether this is solved.` }

  // A run can lack one value and yet fail for another reason, such as a revert.
  const isBeforeAgreement = [...reason.matchAll(BRICK_ID)].some(([, id]) => stepOf(id)?.part === 'head')
  const blamed = isBeforeAgreement ? sourcesToBlame(await resultsOf(runId)) : []
  const failed = blamed.flatMap(({ code, ...result }) => (code === null ? [] : { ...result, code, runId }))
  const explained = await Promise.all(failed.map((one) => explainSource(deps, activity, one)))
  return { ...general, ...describeBlamed(blamed, explained, detail) }
}

/** Words the finding of a run that lacked values. `explained` has an entry for each blamed source that failed, and `detail` is about the runs. */
export function describeBlamed(
  blamed: ReturnType<typeof sourcesToBlame>,
  explained: readonly Awaited<ReturnType<typeof explainSource>>[],
  detail: string,
): Partial<Problem> {
  const sources = blamed.filter(({ code }) => code !== null).map(({ source }) => source)
  const [first] = sources
  if (!first) return blamed.length > 0 ? { headline: 'The sources disagree.' } : {}
  const main = explained.find(({ fix }) => fix?.kind === 'replace_key') ??
    explained.find(({ headline }) => headline) ?? { fix: explained[0]?.fix }
  const counts = sources.every(({ pool }) => pool?.id === first.pool?.id) ? countLeft(first, sources) : undefined
  const disagreement = blamed.length > 1 ? ' The others disagree.' : ''
  const others = sources.length > 1 ? ` In all, ${sources.length} sources fail.` : disagreement
  return {
    ...main,
    ...(main.headline && { headline: main.headline + others }),
    detail: [`No value came from ${shorten(sources.map(({ name }) => name).join(', '))}.`, describeCounts(counts) ?? [], detail]
      .flat()
      .join(' '),
    // Leaving out a source does not help a run that has too few.
    fix: main.fix?.kind === 'edit' ? undefined : main.fix,
  }
}

function headlineOf(reason: string): string {
  const sentence = FIRST_SENTENCE.exec(reason)?.[0] ?? reason
  return shorten(sentence.replace(/ \(\d+ of \d+ workers\)/, '').replace(/(0x[\da-f]{4})[\da-f]{32,}([\da-f]{4})/gi, '$1…$2'))
}

/** A node’s host is recognised by the words around it, so it must be hidden before they are cut off. */
function shorten(text: string): string {
  if (FIRST_WORDS.exec(text)?.[0] === text) return text
  return `${FIRST_WORDS.exec(hideNodeHosts(text, []))?.[0].trimEnd() ?? ''}…`
}
