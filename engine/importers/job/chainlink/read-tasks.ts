import { cut, entryOf, textOf } from '../data'
import { descend, record } from '../plan/json'
import { attempt, type Part, type Parts, requireValue, restOf, settingsOf, UnsupportedStep } from '../plan/parts'
import { attributedTo, literal, type Term } from '../plan/term'
import { tooLarge } from '../refuse'
import { dependenciesOf, sortTopologically, type Task } from './pipeline'
import { isSame, PARAMETERS, parameterOf } from './request-values'
import type { End, Job, Result, Step } from './step'
import { TASKS } from './tasks'

/** A parsed task of the job’s pipeline, with its conversion result and its dependencies. */
export interface Read {
  type: string
  part: Part
  result: Result | End | UnsupportedStep
  isLast: boolean
  /** The conditions that must hold for the task to run. */
  gates: Term[]
  /** The tasks that it depends on. */
  needs: Read[]
}

/** The payload of a webhook trigger. */
export const PAYLOAD: Term = {
  parts: new Set(),
  type: 'json',
  draw: ({ trigger }) => ({ port: { ...trigger.run, port: 'payload' }, type: 'json', agreed: false }),
}

export const MAX_VARIABLES = 5000

/** The task types that continue when an input fails. */
const FAULT_TOLERANT_TASKS = ['median', 'mean', 'sum', 'mode', 'any']

const resultOf = (read: Read | undefined): Result | UnsupportedStep =>
  read && typeof read.result !== 'function' ? read.result : new UnsupportedStep()

function variable(job: Job, done: ReadonlyMap<string, Read>, path: string, use: string): Result {
  const [name = '', ...steps] = path.split('.')
  if (name === 'jobRun' && steps[0] === 'requestBody' && job.type === 'webhook') return descend(PAYLOAD, steps.slice(1))
  if (path === 'jobRun.meta') return record({})
  // The job’s id is replaced by a constant, because external adapters only echo it.
  const setting =
    name === 'jobSpec' ? (job.spec.take(steps.join()) ?? (/^(?:externalJob|database)ID$/.test(steps.join()) ? '1' : undefined)) : undefined
  if (setting !== undefined) return literal(textOf(setting))
  if (!done.has(name)) throw new UnsupportedStep(`The variable $(${path}) has no equivalent.`)
  const from = requireValue(resultOf(done.get(name)))
  return isSame(from, PARAMETERS) ? parameterOf(job, from, steps, use) : descend(from, steps)
}

function run(step: Step, { type, needs, gates }: Omit<Read, 'result'>): Result | End {
  const read = entryOf(TASKS, type)
  if (!read)
    throw new UnsupportedStep(type ? 'There is no equivalent brick.' : 'An arrow refers to this task, but the job does not define it.')
  if (FAULT_TOLERANT_TASKS.includes(type) && needs.some((need) => need.gates.length < gates.length))
    throw new UnsupportedStep('It joins conditional branches. Rebuild them with Condition and Merge.')
  if (needs.some(({ result }) => typeof result === 'function'))
    throw new UnsupportedStep('It waits for a transaction, but a run ends with its writes.')
  // An unconverted task may have been a guard, even if nothing uses its value.
  if (!FAULT_TOLERANT_TASKS.includes(type)) for (const need of needs) if (need.type !== 'estimategaslimit') requireValue(resultOf(need))
  const result = read(step)
  // Workers fetch before they agree, and conditions are evaluated after the agreement, so a condition cannot prevent a request.
  if (gates.length > 0 && ['http', 'bridge'].includes(type) && typeof result !== 'function') {
    if (step.isLast)
      throw new UnsupportedStep(
        'It sends a request only under a condition, but HTTP fetch would send it in every run. Use HTTP send or Notify.',
      )
    step.job.ledger.notConverted(
      `The condition before ${step.id}`,
      'The request is sent in every run. The condition applies only to writes and messages.',
      step.part.original,
    )
  }
  step.take('index')
  const rest = restOf(step)
  if (rest)
    step.job.ledger.notConverted(
      `${Object.keys(rest).join(', ')} of ${step.id}`,
      'The settings of the brick and of the installation apply instead.',
      rest,
    )
  return typeof result === 'function' ? result : attributedTo(result, [step.part])
}

/** Reads all tasks in dependency order. @throws {Fault} `bad_job`. */
export function readTasks(tasks: readonly Task[], job: Job, parts: Parts): Read[] {
  const done = new Map<string, Read>()
  const dependencyIds = new Set(tasks.flatMap(dependenciesOf))
  let variables = 0
  const resolveCountedVariable: Step['variable'] = (path, use) => {
    if (++variables > MAX_VARIABLES) throw tooLarge(`The job has more than ${MAX_VARIABLES} variables.`)
    return variable(job, done, path, use)
  }
  for (const task of sortTopologically(tasks)) {
    const { id } = task
    const settings = settingsOf(task.attributes)
    const type = textOf(settings.take('type')).toLowerCase()
    const part = parts.add(`${cut(id, 28)} (${cut(type, 17) || 'no type'})`, task.original || id)
    const needs = dependenciesOf(task).flatMap((name) => done.get(name) ?? [])
    const read = { type, part, needs, isLast: !dependencyIds.has(id), gates: [...new Set(needs.flatMap(({ gates }) => gates))] }
    const inputs = task.inputs.map((name) => resultOf(done.get(name)))
    const step: Step = { ...settings, job, id, part, inputs, isLast: read.isLast, variable: resolveCountedVariable }
    const result = attempt(() => run(step, read))
    if (result instanceof UnsupportedStep) part.unsupportedReason = result.message
    else if (type === 'conditional' && typeof result !== 'function') read.gates.push(result)
    done.set(id, { ...read, result })
  }
  return [...done.values()]
}
