import { type ChainFamily, familyOf } from '../../../bricks/kit/chains/chain-id'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { ActText, ChainTerms, DeploymentTerms, TermsAct } from './act'
import { approverLines, historyLines, titleOf } from './approvers/approver-lines'
import { asciiName } from './ascii-name'
import { enclaveLines } from './enclave-terms'
import { formatTime } from './format-time'
import { sealLines } from './seal-lines'
import { formatTarget, nodeName, oneLine, ownAddress, places, policyLines, validityLine } from './second-text'
import { operatorsOf, quorumOfTerms } from './terms'

const ZERO_ADDRESS = `0x${'00'.repeat(20)}`

/**
 * The text of an act that sets second-generation terms. It has the layout of the second text, and adds who runs the deployment, its founders,
 * the feeds’ controllers and `stateFrom`. Members rebuild it to verify the signature, so it must never change.
 */
export function thirdText(act: TermsAct, { name, address }: ActText): string {
  const { terms } = act
  const { short, exact } = asciiName(name)
  const { n } = quorumOfTerms(terms)
  return [
    `Phat Bricks: ${titleOf(act)}`,
    exact.length === 0 ? `Workflow: ${short}` : `Workflow, roughly: ${short}`,
    ...places(terms.targets),
    operatorsOf(terms) ? `Run by: ${n} named ${n === 1 ? 'operator' : 'operators'}, listed below` : 'Run by: simulated workers',
    `Good until: ${formatTime(act.expiryMs)}`,
    `Account: ${ownAddress(act.owner, address)}`,
    '',
    ...exact.map((piece) => `Exact name: ${piece}`),
    ...(act.action === 'upgrade' ? ['Deployment:', act.deployment.slice(0, 34), act.deployment.slice(34)] : []),
    'Contracts: second generation',
    'Bundle:',
    terms.bundleId,
    ...targetLines(terms.targets),
    ...Object.entries(terms.chains ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([chain, chainTerms]) => [
        `On ${chain}:`,
        ...chainLines[familyOf(chain)](chainTerms),
        ...routerLines(chain, chainTerms, terms),
      ]),
    ...committeeLines(terms),
    ...(act.action === 'deploy' ? ['Founders, who register the first committee:', ...(act.founders ?? [])] : []),
    ...stateLines(terms.stateFrom),
    ...(terms.carriesState ? ['State: taken over from the simulated workers'] : []),
    ...enclaveLines(terms.enclave),
    ...sealLines(terms.sealed),
    ...approverLines(terms.approvers),
    ...historyLines(act),
    `Stake: ${terms.stakePha} test PHA, refundable`,
    validityLine(terms.validityMs),
    `Act number: ${act.nonce}`,
    `Installation: ${oneLine('Installation', act.instance)}`,
  ].join('\n')
}

const targetLines = (targets: DeploymentTerms['targets']): string[] =>
  Object.keys(targets)
    .sort()
    .flatMap((node) => [
      `Brick ${nodeName(node)} writes to:`,
      ...(ownEntryOf(targets, node) ?? []).flatMap((target) => [
        formatTarget(target),
        ...(target.feed ? ['which is an existing feed'] : []),
      ]),
    ])

const chainLines: Record<ChainFamily, (terms: ChainTerms) => string[]> = {
  evm: ({ controller, keepsAll, group, deliveryMultiplier }) => [
    ...(controller === ZERO_ADDRESS ? ['Nobody can move its feeds'] : ['Its feeds can be moved, after 2 days, by', controller]),
    keepsAll ? 'Its feeds store every round' : 'Its feeds store the last 16 rounds',
    ...(group
      ? [
          'A feed group writes its feeds together',
          controller === ZERO_ADDRESS ? 'Nobody can freeze the group' : 'The same account can freeze the group at once',
        ]
      : []),
    ...(deliveryMultiplier === undefined ? [] : [`Calls get ${deliveryMultiplier} times their gas limit`]),
  ],
  substrate: ({ controller, calls }) => [
    'A quorum can spend what its account holds',
    'Its account can be recovered, after 2 days, by',
    encodeSs58(controller),
    ...(calls ? calls.map((call) => `May call: ${call}`) : ['It only writes feeds']),
  ],
}

function routerLines(chain: string, { controller }: ChainTerms, { targets }: DeploymentTerms): string[] {
  if (!Object.values(targets).some((list) => list.some((target) => target.chain === chain && target.contract === 'requests'))) return []
  return controller === ZERO_ADDRESS ? ['Nobody can move its router'] : ['Its router can be moved, after 2 days, by', controller]
}

function committeeLines(terms: DeploymentTerms): string[] {
  const { committee } = terms
  if (!('operators' in committee)) return policyLines(committee)
  const { n, q } = quorumOfTerms(terms)
  return [
    `Committee: ${q} of ${n} operators must agree`,
    ...committee.operators.flatMap(({ name, address }) => [`Operator: "${oneLine('Operator', name)}"`, address]),
  ]
}

function stateLines(stateFrom: number | undefined): string[] {
  if (stateFrom === undefined) return []
  return [
    stateFrom === 0 ? 'State: starts again from empty' : `State: goes back to version ${stateFrom}`,
    'Earlier actions may be repeated',
  ]
}
