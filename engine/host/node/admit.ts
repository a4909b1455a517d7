import { Fault } from '../../../bricks/kit'
import { callsIn, isCallRefused, isHostRefused } from '../../protocol/deploy/operator-needs'
import { addressOf } from '../../protocol/deploy/owner-key'
import { operatorsOf, termsHash } from '../../protocol/deploy/terms'
import type { Admission } from '../../runtime/member/deps'
import { normalizeHostname, type Policy } from './policy'

/**
 * Refuses a deployment version that the policy does not admit.
 * @throws {Fault} `node_owner_refused`, `node_terms_refused`, `node_call_refused`, `node_host_refused`.
 */
export function checkAdmission(policy: Policy, { deployment: { owner, keyChanges = [] }, terms, bundle }: Admission): void {
  const address = addressOf(owner)
  if (policy.owners !== 'any' && !policy.owners.includes(owner))
    throw new Fault('node_owner_refused', `The node’s policy does not admit the owner ${address}.`, {
      remedy: `Its operator can run: phat node allow ${address}`,
    })
  const hash = termsHash(terms)
  // Replacing the owner does not lift the pins of a former one.
  const pins = policy.terms[owner] ?? keyChanges.map(({ act }) => policy.terms[act.owner]).findLast(Boolean)
  if (pins?.includes(hash) === false)
    throw new Fault('node_terms_refused', `The node’s policy pins this owner’s terms, and ${hash} is not among them.`, {
      remedy: `After reviewing this version, its operator can run: phat node allow ${address} --terms ${hash}`,
    })
  const refused = callsIn(terms, bundle?.content).find((call) => isCallRefused(call, policy.refusedCalls))
  if (refused !== undefined)
    throw new Fault('node_call_refused', `The node’s policy refuses the call ${refused}.`, {
      remedy: 'Choose another operator, or ask this one to remove the call from refusedCalls in policy.json.',
    })
  for (const host of bundle?.content.permissions.hosts ?? []) checkHost(policy, `https://${host}`)
}

/**
 * Refuses terms that require an enclave of a node that has none. That only catches mistakes, because members do not verify each other. A
 * node that the terms do not name may still hand over to them. @throws {Fault} `enclave_missing`.
 */
export function checkPlainNode(address: string, { terms }: Pick<Admission, 'terms'>): void {
  if (!terms.enclave || !operatorsOf(terms)?.some((operator) => operator.address === address)) return
  throw new Fault('enclave_missing', 'The terms require an enclave, and this node does not run in one.', {
    remedy: 'Name another operator, or remove the policy with “phat deploy --enclave off”.',
  })
}

/** Refuses a URL whose host, or a parent domain of it, the policy lists. @throws {Fault} `node_host_refused`. */
export function checkHost({ refusedHosts }: Policy, url: string): void {
  if (!URL.canParse(url)) return
  const host = normalizeHostname(new URL(url))
  if (!isHostRefused(host, refusedHosts)) return
  throw new Fault('node_host_refused', `The node’s policy refuses the host ${host}.`, {
    remedy: 'Use another source, or ask the operator to remove the host from refusedHosts in policy.json.',
  })
}
