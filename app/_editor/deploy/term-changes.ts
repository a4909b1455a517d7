import { zeroAddress } from 'viem'
import { formatCount } from '@/app/_ui/format'
import { formatAccount } from '@/bricks/kit/chains/ss58'
import {
  type Approvers,
  addressOf,
  type ChainTerms,
  type CommitteePolicy,
  type DeploymentTerms,
  type Operator,
  operatorsOf,
} from '@/engine/core'
import type { Change } from '../versions/diff/diff-words'
import { approverTexts } from './approvers/texts'
import type { OfferedChain } from './chain-terms'
import { approversOfForm, type DeployForm, isChangeover, mayRewindState, readDestinations, readStake } from './deploy-form'
import { feedTexts } from './feed-texts'
import { operatorTexts } from './operator-texts'
import { deployTexts as texts } from './texts'

type Row = readonly [name: string, before: string, after: string]

/** Lists the deployment terms that the form changes. Changed targets are listed with the permissions. */
export function listTermChanges(
  running: DeploymentTerms,
  form: DeployForm,
  chains: readonly OfferedChain[],
  carriesState = false,
): Change[] {
  const { committee, stakePha, validityMs } = running
  const hasWorkers = form.runBy === 'workers'
  const changesOver = isChangeover(form, running)
  const read = approversOfForm(form, { chains, running })
  const approvers = read.ok ? read.approvers : running.approvers
  const rows: Row[] = [
    [approverTexts.threshold, formatThreshold(running.approvers), formatThreshold(approvers)],
    ...(changesOver ? [[operatorTexts.title, operatorTexts.runBy.workers, operatorTexts.runBy.operators] as const] : []),
    ...(hasWorkers && !('operators' in committee) ? policyRows(committee, form) : []),
    [texts.validity, texts.minutes(validityMs / 60_000), texts.minutes(form.validityMinutes)],
    [texts.stake, formatCount(stakePha), formatCount(readStake(form.stake) ?? stakePha)],
    ...chainRows(running, form, chains),
  ]
  const state = carriesState ? 'carried' : changesOver ? 'empty' : mayRewindState(running) ? form.state : 'keep'
  return [
    ...rows
      .filter(([, before, after]) => before !== after)
      .map(([name, before, after]) => line('changed', `${name}: ${before} → ${after}`)),
    ...approverChanges(running.approvers?.keys, approvers?.keys),
    ...(hasWorkers ? [] : operatorChanges(operatorsOf(running) ?? [], form.operators)),
    ...(state === 'keep' ? [] : [line('changed', operatorTexts.state.changes[state])]),
  ]
}

const line = (sign: Change['sign'], text: string): Change => ({ key: text, sign, text, bricks: [], settings: [] })

const formatThreshold = (approvers: Approvers | undefined): string =>
  approvers ? approverTexts.outOf(approvers.threshold, approvers.keys.length) : approverTexts.none

const approverChanges = (before: Approvers['keys'] = [], after: Approvers['keys'] = []): Change[] => [
  ...after.filter((key) => !before.includes(key)).map((key) => line('added', approverTexts.added(addressOf(key)))),
  ...before.filter((key) => !after.includes(key)).map((key) => line('removed', approverTexts.removed(addressOf(key)))),
]

function policyRows(policy: CommitteePolicy, form: DeployForm): Row[] {
  const regions = (names: readonly string[] = []) => names.toSorted().join(', ') || texts.anyRegion
  return [
    [texts.workers, String(policy.n), String(form.n)],
    [texts.confidence, texts.level(policy.minConfidence), texts.level(form.minConfidence)],
    [texts.regions, regions(policy.regions), regions(form.regions)],
  ]
}

/** Operators are compared by address, so a new key under an old name shows as one removed and one added. */
function operatorChanges(before: readonly Operator[], after: readonly Operator[]): Change[] {
  const missingFrom = (list: readonly Operator[]) => (operator: Operator) => !list.some(({ address }) => address === operator.address)
  return [
    ...after.filter(missingFrom(before)).map(({ name, address }) => line('added', operatorTexts.added(name, address))),
    ...before.filter(missingFrom(after)).map(({ name, address }) => line('removed', operatorTexts.removed(name, address))),
  ]
}

function chainRows(running: DeploymentTerms, form: DeployForm, chains: readonly OfferedChain[]): Row[] {
  const destinations = readDestinations(form, { chains, running })
  return chains.flatMap(({ id, name, ss58Prefix }) => {
    const [before, after] = [running.chains?.[id], destinations.ok ? destinations.terms.chains?.[id] : undefined]
    if (!before || !after) return []
    const row = (title: string, format: (terms: ChainTerms) => string): Row => [title, format(before), format(after)]
    return [
      row(feedTexts.controller(name), ({ controller }) =>
        controller === zeroAddress ? feedTexts.nobody : formatAccount(id, controller, ss58Prefix),
      ),
      row(feedTexts.history(name), ({ keepsAll }) => feedTexts.kinds[keepsAll ? 'full' : 'last16']),
      row(feedTexts.group.term(name), ({ group }) => feedTexts.group.states[group ? 'on' : 'off']),
      row(feedTexts.multiplier(name), ({ deliveryMultiplier = 1 }) => formatCount(deliveryMultiplier)),
    ]
  })
}
