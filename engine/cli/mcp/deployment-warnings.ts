import { Fault } from '../../../bricks/kit'
import { ApiError } from '../../sdk/client'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { Graph } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { buildTerms } from '../deploying/build-terms'
import { loadCallGas } from '../deploying/call-gas'
import { runningVersion } from '../deploying/find-deployment'
import { readTermsOverrides } from '../deploying/options'
import type { Warning } from '../deploying/plan-deployment'
import type { Installation } from './installation'

/**
 * A stand-in for the owner’s key. The terms of a Substrate target need a controller, which defaults to the owner, but no warning depends on
 * it.
 */
const PLACEHOLDER_OWNER = `0x${'01'.repeat(32)}` as const

/**
 * Returns the installation’s warnings about deploying a saved workflow: as a new version of each of its open deployments, or else with the
 * terms that its file gives. The workflow is saved already, so a refused quote is returned as a warning too.
 */
export async function deploymentWarnings(
  client: Installation['client'],
  workflowId: string,
  graph: Graph,
  bundle: Bundle,
): Promise<Warning[]> {
  async function quote(deployment?: `0x${string}`): Promise<Warning[]> {
    const { chains } = await client.listChains()
    const version = deployment && (await runningVersion(await client.getDeployment({ params: { id: deployment } })))
    const running = version?.terms
    const choices = readTermsOverrides({})
    // The deploy sheet keeps a deployment’s signed targets, whatever the file names.
    for (const { node, call, answer } of bundle.content.settlements) {
      const signed = running && !call && !answer && ownEntryOf(running.targets, node)
      if (signed) choices.targets.set(node, signed)
    }
    const input = { graph, bundle, owner: PLACEHOLDER_OWNER, choices, running, chains }
    const { bundleId: _, stakePha: _stake, ...terms } = buildTerms({ ...input, callGas: await loadCallGas(input) })
    const { warnings } = await client.quote({ body: { graph, ...terms, ...(deployment && { deployment }) } })
    if (!running?.approvers) return warnings
    const message = `The deployment ${deployment} has approvers, so the owner’s signature only proposes a new version.`
    const remedy = `Nothing changes until ${running.approvers.threshold} of them have signed at the proposal’s link, or with “phat approve”.`
    return [...warnings, { code: 'approval_needed', message, remedy }]
  }

  const lists = await client
    .getWorkflow({ params: { id: workflowId } })
    .then(({ deployments }) => deployments.filter(({ status }) => status !== 'closed').map(({ id }) => id))
    .then((open) => Promise.all((open.length > 0 ? open : [undefined]).map((id) => quote(id).catch(asWarnings))))
    .catch((error: unknown) => [asWarnings(error)])
  return [...new Map(lists.flat().map((warning) => [warning.message, warning])).values()]
}

function asWarnings(error: unknown): Warning[] {
  const { code, message, remedy } = error instanceof ApiError ? error : Fault.from(error)
  return [{ code, message: `The deployment could not be checked. ${message}`, remedy: `${remedy} The deploy sheet repeats the check.` }]
}
