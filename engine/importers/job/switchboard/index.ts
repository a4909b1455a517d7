import { MARKET_RECIPE } from '../../../workflow/source/recipe/feed-recipe'
import type { Draft } from '../../draft'
import { cut, type Fields, fieldsOf, listOf, textOf } from '../data'
import type { Ledger } from '../ledger'
import { type Deviation, decimalsQuestion, durationOf, INTERVAL_QUESTION, writeFeed, YEAR_MS } from '../plan/feed'
import { gather } from '../plan/gather'
import { createGraphBuilder, finishPlan } from '../plan/graph-builder'
import { attempt, createParts, reportUnconverted, type Settings, settingsOf, UnsupportedStep } from '../plan/parts'
import { digitsOf, type Term } from '../plan/term'
import type { Reader } from '../reader'
import { badJob } from '../refuse'
import { readJob } from './read-job'

const isTask = (task: unknown): boolean => Object.keys(fieldsOf(task)).some((name) => /.(?:T|_t)ask$/.test(name))
const hasTasks = (job: unknown): boolean => listOf(fieldsOf(job).tasks).some(isTask)

/** Normalises a feed, a job, a list of jobs or tasks, or a single task to a feed. */
function asFeed(data: unknown): Fields {
  if (Array.isArray(data)) return { jobs: data.some(isTask) ? [{ tasks: data }] : data }
  if (isTask(data)) return asFeed([data])
  const { tasks, ...rest } = fieldsOf(data)
  return hasTasks(data) && !rest.jobs ? { ...rest, jobs: [{ tasks }] } : fieldsOf(data)
}

/** Reads Switchboard’s feeds and jobs. */
export const switchboard: Reader = {
  from: 'switchboard',
  signaturePattern: /\b[a-z]\w{1,40}(?:T|_t)ask["'”]?\s*:\s*\{/,
  matches: (data) => listOf(asFeed(data).jobs).some(hasTasks),
  read,
}

function read(data: unknown, ledger: Ledger, fileName: string): Draft {
  const feed = settingsOf(asFeed(data))
  const jobs = listOf(feed.take('jobs'))
  const title = textOf(feed.take('name') ?? (jobs.length === 1 ? fieldsOf(jobs[0]).name : ''))
  const summary = textOf(feed.take('metadata', 'description'))
  if (title || summary) ledger.converted(summary ? 'name, metadata' : 'name', 'The workflow’s name and summary')
  const parts = createParts()
  const stranded: Term[] = []
  const terms = jobs.map((job, at) => {
    const name = jobs.length > 1 ? `Job ${at + 1}` : cut(title, 30) || 'The job'
    return readJob(job, { ledger, parts, name, variables: new Map(), stranded }, true)
  })
  const seconds = readNumericSetting(ledger, feed, ['minUpdateDelaySeconds'], 'Interval')
  const everyMs = durationOf(`${seconds} s`) ?? durationOf(ledger.ask(INTERVAL_QUESTION) ?? '') ?? MARKET_RECIPE.everyMs
  const builder = createGraphBuilder(ledger, { brick: 'interval', config: { everyMs } })
  const written = attempt(() => {
    const minSources = readNumericSetting(
      ledger,
      feed,
      ['minJobResponses', 'minRequiredJobResults', 'minJobResults', 'minResponses'],
      'The minimum number of sources',
    )
    const term = gather(ledger, 'median', terms, Math.ceil(minSources) || 1)
    builder.value(term, 'decimal')
    const decimals = Number(ledger.assume(decimalsQuestion('How many decimals should the feed have?'), '8'))
    const write = writeFeed(builder, term, decimals, deviationOf(ledger, feed))
    ledger.converted(jobs.length > 1 ? 'The median of the jobs' : 'The job’s result', 'Median and Feed write', [write])
  })
  if (written instanceof UnsupportedStep) {
    for (const term of [...stranded, ...terms]) if (!(term instanceof UnsupportedStep)) attempt(() => builder.value(term))
    ledger.notConverted('The write to a feed', `${written.message} Nothing is written.`, '')
  }
  reportUnconverted(
    ledger,
    feed,
    /batchsize|oracle(?:responses|results)$|^minsamplesize$/,
    'You choose the committee size when you deploy.',
  )
  reportUnconverted(ledger, feed, /^/, 'This setting has no equivalent.')
  return finishPlan(ledger, parts, title || fileName, { summary })
}

/** Reads a numeric setting and lists it as converted. Returns 0 if it is empty. */
function readNumericSetting(ledger: Ledger, feed: Settings, names: readonly string[], became: string): number {
  for (const name of names) {
    const [given] = Object.values(feed.takeAll(new RegExp(`^${name}$`, 'i')))
    if (given === undefined) continue
    const number = Number(textOf(given))
    if (!(number >= 0 && number < 1e12))
      throw badJob(`“${name}” is not a valid number for a feed.`, 'Set it to a number of 0 or more, or leave it empty.')
    ledger.converted(name, number > 0 ? `${became}: ${number}` : 'No brick: it is not set')
    return number
  }
  return 0
}

function deviationOf(ledger: Ledger, feed: Settings): Deviation | undefined {
  const percent = readNumericSetting(ledger, feed, ['varianceThreshold'], 'Deviation, in percent')
  const seconds = readNumericSetting(
    ledger,
    feed,
    ['forceReportPeriod'],
    percent > 0 ? 'Deviation’s heartbeat, in seconds' : 'No brick: every run writes',
  )
  return percent > 0 ? { percent: digitsOf(percent), heartbeatMs: durationOf(`${seconds} s`) ?? YEAR_MS } : undefined
}
