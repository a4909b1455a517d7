import * as z from 'zod'
import { hex32 } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { compareGrant, type StepAccount } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'
import { installation } from '../installation'
import { safeForwarderOf } from './check-grants'
import { readGrantState } from './read-safe'

const rowSchema = z.object({ id: hex32, bundle: z.string() })
const USES_SAFE = '$.act.terms.targets.*[*] ? (@.contract == "safe")'

/** The message names only what is on a chain, so it may be public. */
type Ungranted = { cause: 'safe_not_granted' | 'safe_allowance_differs'; message: string }

/** Finds the running deployments whose Safe does not permit their calls, or has other allowances. No run needs to have failed for that. */
export async function findUngranted(db: Database, ids: readonly string[]): Promise<Map<string, Ungranted>> {
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select d.id, v.bundle_cid as bundle
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
      where d.id = any(${[...ids]}) and d.status = 'running' and jsonb_path_exists(v.signed_act, ${USES_SAFE}::jsonpath)`,
  )
  const facts = await bundleFacts(
    db,
    rows.map(({ bundle }) => bundle),
  )
  const found = await Promise.all(
    rows.flatMap(({ id, bundle }) =>
      (facts.get(bundle)?.accounts ?? []).map(async (account) => (await check(id, account)).map((problem) => [id, problem] as const)),
    ),
  )
  // A deployment’s last entry wins, so missing grants come last.
  const isMissing = ({ cause }: Ungranted) => Number(cause === 'safe_not_granted')
  return new Map(found.flat().sort(([, a], [, b]) => isMissing(a) - isMissing(b)))
}

async function check(id: `0x${string}`, account: StepAccount): Promise<Ungranted[]> {
  const chain = installation().chains.get(account.chain)
  // A removed chain is a health problem of its own.
  if (!chain) return []
  const subject = `The Safe ${account.safe} on ${chain.settings.name}`
  try {
    const state = await readGrantState(chain, { account, isInUse: true, earlier: [] })
    const differences = compareGrant(account, safeForwarderOf(id), state)
    if (differences.some(({ blocks }) => blocks))
      return [{ cause: 'safe_not_granted', message: `${subject} does not permit this deployment’s calls.` }]
    return differences.length > 0
      ? [{ cause: 'safe_allowance_differs', message: `${subject} has granted another allowance than the workflow sets.` }]
      : []
  } catch (error) {
    // So is a chain that does not respond. The deployment’s page and its checklist show the grant as unknown meanwhile.
    if (error instanceof Fault) return []
    throw error
  }
}
