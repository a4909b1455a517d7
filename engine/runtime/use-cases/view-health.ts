import { Fault } from '../../../bricks/kit'
import type { DatabaseProblem } from '../../world'
import type { CaseWorld } from './world'

/** Whether the parts answer. */
export interface HealthView {
  database: boolean
  /** What is wrong with it, also when it answers but takes no writes. */
  databaseProblem?: DatabaseProblem
  /** Engine processes alive; 0 also while the database, which tells, does not answer. */
  engines: number
  /** The installation’s id; null before the engine’s first start. */
  instance: string | null
  chains: { id: string; name: string; local: boolean; head: number | null; problem?: string }[]
}

const withinMs = 3_000

/** Asks each part once, and waits for none that hangs. */
export async function viewHealth({ store, chains }: Pick<CaseWorld, 'store' | 'chains'>): Promise<HealthView> {
  const [trouble, engines, instance, heads] = await Promise.all([
    store.trouble(),
    soon('The database', store.engines()).catch(() => null),
    soon('The database', store.instance()).catch(() => null),
    Promise.all(
      [...chains.values()].map(async ({ settings: { id, name, local }, head }) => {
        try {
          return { id, name, local, head: Number((await soon(name, head())).number) }
        } catch (error) {
          return { id, name, local, head: null, problem: Fault.from(error).message }
        }
      }),
    ),
  ])
  return {
    database: engines !== null && trouble?.answers !== false,
    ...(trouble === undefined ? {} : { databaseProblem: trouble }),
    engines: engines ?? 0,
    instance: instance?.id ?? null,
    chains: heads,
  }
}

/** What a part answers, unless it takes too long. */
async function soon<Answer>(who: string, answer: Promise<Answer>): Promise<Answer> {
  let timer: NodeJS.Timeout | undefined
  const over = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(noAnswer(who)), withinMs)
  })
  try {
    return await Promise.race([answer, over])
  } finally {
    clearTimeout(timer)
  }
}

const noAnswer = (who: string): Fault =>
  new Fault('chain_unreachable', `${who} does not answer within ${withinMs / 1_000} s.`, {
    remedy: 'Look whether it runs, and at its log.',
    retry: true,
  })
