import type { ChainFacts, ChecklistFacts } from './facts'
import { checkIndependence } from './independence'
import { type Check, type ChecklistFinding, finding } from './items'

/** The smallest committee that tolerates a faulty member. */
export const MIN_OPERATORS = 4

export function checkOwner({ owner: { key, isThrowaway }, approvers }: ChecklistFacts): Check {
  const findings: ChecklistFinding[] = []
  if (isThrowaway) {
    const remedy = approvers
      ? 'Propose a wallet’s account as the new owner. Once the approvers agree, it takes over, and the feeds keep their addresses.'
      : 'Deploy again with a wallet or a key file, which gives the feeds new addresses, and close this deployment. To keep the addresses, name approvers first: they can replace the owner.'
    findings.push(finding(key, 'The owner is a throwaway key, which is lost with one browser’s data.', remedy, 1))
  } else if (isThrowaway === null)
    findings.push(
      finding(
        key,
        'It is not known whether the owner is a throwaway key.',
        'Sign a new version of any deployment with this key, or waive this item.',
      ),
    )
  return { done: 'The owner is not a throwaway key.', findings }
}

const CONTROLLER_PROBLEMS = {
  none: [
    'There is no controller, so nobody can take over if the committee’s keys are lost.',
    'Name one in a new version. Feeds then get new addresses, so do this before consumers use them. A router needs a new deployment.',
  ],
  unsupported: [
    'First-generation feeds cannot have a controller.',
    'Create a new deployment. If the Chains page offers “Deploy second generation”, an admin must choose that first.',
  ],
  throwaway: ['The controller is a throwaway key.', 'Name an account whose key you keep safe in a new version.'],
  owner: ['The controller is the owner’s key, which can move the feeds past the approvers.', 'Have it name a multisig as the controller.'],
  unknown: ['The controller could not be read.', 'Check the chain’s RPC nodes on the Chains page.'],
} as const

export function checkController({ chains }: ChainFacts<'controllers'>): Check {
  const findings = chains.flatMap(({ id, name, controllers }) =>
    Object.entries(CONTROLLER_PROBLEMS).flatMap(([state, [message, remedy]]) => {
      const count = controllers.filter((one) => one === state).length
      return count === 0 ? [] : { ...finding(`${state} ${id}`, `${name}: ${message}`, remedy, count), chain: id }
    }),
  )
  const isNeeded = chains.some(({ controllers }) => controllers.length > 0)
  return { done: isNeeded ? 'A controller can take over on each chain.' : 'It has no contract that needs one.', findings }
}

export const checkSafe = ({ safeFindings = [] }: ChecklistFacts): Check => ({
  done: 'The Safe grants exactly what the workflow needs. Its module is experimental and unaudited, so keep the balance small.',
  findings: safeFindings,
})

export function checkSources({ sources, chains, unconfirmedLists = [] }: ChecklistFacts): Check {
  const { count, lost, unguarded, isDemo, trustsGateway } = sources
  const independence = checkIndependence({ sources, chains })
  const findings = [
    isDemo &&
      finding(
        'demo',
        'It reads demo data or a local chain.',
        'In the editor, give each source a real URL or chain. In a Price oracle, switch off “Demo market”; your own URLs go under “More settings”. Then deploy a new version.',
      ),
    ...independence.findings,
    unguarded.length > 0 &&
      finding(
        'unguarded',
        `Nothing checks the age or the range of the number from ${unguarded.join(', ')}.`,
        'Confirm the source in the editor, or add a Max age or a Bound after it. Then deploy a new version.',
        unguarded.length,
      ),
    ...unconfirmedLists.map((node) =>
      finding(
        `list ${node}`,
        `The list that “${node}” pays is not confirmed for its token and columns, so its amounts may mean something else.`,
        'In the editor, upgrade Safe calls if it is outdated, and confirm its source. Then deploy a new version.',
      ),
    ),
    lost > 0 &&
      finding(
        'lost',
        `It has lost ${lost} of its sources.`,
        'The Sources tab says why. Repair or replace them in the editor, and deploy a new version.',
        lost,
      ),
    trustsGateway &&
      finding(
        'gateway',
        'Workers cannot verify its trigger, so this installation could make up a message.',
        'Have the sender sign with a private key, and enter the public key in the trigger.',
      ),
  ].filter((one) => one !== false)
  return {
    done: count === 0 ? 'It fetches no data.' : independence.verdict,
    notes: independence.notes,
    findings,
  }
}

export function checkOperators({ operators }: Pick<ChecklistFacts, 'operators'>): Check {
  const remedy = `Have at least ${MIN_OPERATORS} operators start nodes, and name them in a new version.`
  if (!operators)
    return {
      done: '',
      findings: [finding('few', 'Simulated workers run it, so this installation could forge any value.', remedy, MIN_OPERATORS)],
    }
  const { count, offline, pendingChains, hasCopies, underWay } = operators
  const wait = 'No action is needed. This usually takes a few minutes at most.'
  const findings = [
    count < MIN_OPERATORS && finding('few', `A committee of ${count} tolerates no faulty operator.`, remedy, MIN_OPERATORS - count),
    offline.length > 0 &&
      finding('offline', `Offline: ${offline.join(', ')}.`, 'Ask them to run “phat node status”, or replace them.', offline.length),
    ...pendingChains.map((name) =>
      finding(
        `handover ${name}`,
        underWay?.chains.includes(name)
          ? `${name} is registering the operators.`
          : `${name} does not show the operators as its signers yet.`,
        'Keep the installation and all nodes running until the handover is on chain.',
      ),
    ),
    !hasCopies &&
      (underWay?.copies
        ? finding('copies', 'The nodes are storing their copies for a recovery.', wait)
        : finding('copies', 'Too few nodes keep a copy for a recovery.', 'The Settings tab says what each node lacks.')),
  ]
  return { done: `All ${count} operators are online.`, findings: findings.filter((one) => one !== false) }
}

export function checkApprovers({ approvers, operators }: Pick<ChecklistFacts, 'approvers' | 'operators'>): Check {
  if (!approvers)
    return {
      done: '',
      findings: [
        finding(
          'none',
          'The owner’s key alone can change what is written.',
          'Name approvers in a new version, such as 2 of 3. Every later change needs their signatures.',
        ),
      ],
    }
  const { count, threshold, unconfirmed } = approvers
  const findings = [
    ...unconfirmed.map((address) =>
      finding(
        `unconfirmed ${address}`,
        `${address} has not shown that it can sign.`,
        'Send each approver their confirmation link from the deploy sheet.',
      ),
    ),
    threshold === count &&
      finding('no-spare', 'Every approver must sign, so one lost key locks the deployment.', 'Name one more approver than must sign.'),
    threshold === 1 &&
      finding(
        'one-approval',
        'One approver alone can replace the owner, and then change anything.',
        'Require two approvals, such as 2 of 3.',
      ),
    !operators && finding('simulated', 'Simulated workers cannot enforce approvals.', 'Name operators, whose nodes check them.'),
  ]
  return { done: `${threshold} of ${count} must approve, and all can sign.`, findings: findings.filter((one) => one !== false) }
}

export function checkAlerts({ channel }: Pick<ChecklistFacts, 'channel'>): Check {
  const open = (...args: Parameters<typeof finding>): Check => ({ done: '', findings: [finding(...args)] })
  if (!channel) return open('channel', 'Nobody is alerted when it fails.', 'Add an alert channel with the owner’s account.', 2)
  if (channel.problem !== null)
    return open(
      'channel',
      `A message was not delivered. ${channel.problem}`.trim(),
      'Correct the channel. Saving it sends a test message.',
      1,
    )
  // A test that was under way while the channel changed went to the former one.
  if (channel.sentMs === null || channel.sentMs < channel.updatedMs)
    return open('channel', 'The channel has not accepted a test message yet.', 'Wait a moment, or save the channel again.')
  return { done: 'The channel has accepted a message.', findings: [] }
}
