import { Fault } from '../../../../bricks/kit'
import { hasValues } from '../../../protocol/deploy/act'
import { loadVersion } from '../../runs/load'
import type { DeploymentAct } from '../admit-act'
import type { CaseDeps } from '../deps'

/** Only retries of calls can come between two runs of a form. */
const RECENT_RUNS = 50

/** Refuses a form’s values for a feed after newer ones have run, because proposals can be approved in any order. @throws {Fault} `act_unfit`. */
export async function checkValuesOrder(deps: CaseDeps, act: DeploymentAct, version: number): Promise<void> {
  if (!hasValues(act)) return
  const { bundle } = await loadVersion(deps, act.deployment, version)
  if (!bundle.content.settlements.some(({ feed }) => feed)) return
  const runs = await deps.store.runs({ deployment: act.deployment, limit: RECENT_RUNS })
  const newer = runs.find((run) => run.act && hasValues(run.act.act) && run.act.act.nonce > act.nonce)
  if (newer)
    throw new Fault('act_unfit', `Run ${newer.number} has newer values, which these would replace.`, {
      remedy: 'If these values are the right ones, sign them again.',
    })
}
