import { markTexts } from '@/app/_graph/marks/texts'
import type { ChainInfo, Deployment } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount, formatSpan } from '@/app/_ui/format'
import { FactsSection } from '@/app/_ui/layout/page-body'
import { truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import type { OwnerKey } from '@/engine/core'
import { chainName, type LabelledChains } from './gas-amount'
import { ownerAddress } from './owner-name'
import { deploymentTexts } from './texts'

/** The terms that the owner signed, and the deployment’s ids. */
export function Details({ deployment }: { deployment: Deployment }) {
  return (
    <FactsSection title={deploymentTexts.facts.title}>
      <KeyValue facts={factsOf(deployment)} />
    </FactsSection>
  )
}

function Keys({ keys }: { keys: readonly OwnerKey[] }) {
  return (
    <span className="flex flex-col items-end gap-1">
      {keys.map((key) => (
        <MonoId key={key} id={ownerAddress(key)} head={6} tail={6} />
      ))}
    </span>
  )
}

function factsOf(deployment: Deployment): Fact[] {
  const texts = deploymentTexts.facts
  const { committee, policy, operators, workflow, approvers } = deployment
  return [
    { id: 'runs', name: texts.runs, value: formatCount(deployment.runs), mono: true },
    { id: 'owner', name: texts.owner, value: <MonoId id={ownerAddress(deployment.owner)} head={6} tail={6} /> },
    ...(approvers
      ? [{ id: 'approvers', name: texts.approvers(approvers.threshold, approvers.keys.length), value: <Keys keys={approvers.keys} /> }]
      : []),
    {
      id: 'stake',
      name: texts.stake,
      value: deployment.status === 'closed' ? texts.returned(formatCount(deployment.stakePha)) : formatCount(deployment.stakePha),
      mono: true,
    },
    { id: 'contracts', name: texts.contracts, value: texts.generation[deployment.generation] },
    { id: 'runBy', name: texts.runBy, value: operators ? texts.operators : texts.workers },
    { id: 'committee', name: texts.committee, value: markTexts.quorum.of(committee.n, committee.q, committee.f) },
    ...(operators ? [] : [{ id: 'confidence', name: texts.confidence, value: texts.level(policy.minConfidence) }]),
    ...(policy.regions ? [{ id: 'regions', name: texts.regions, value: policy.regions.join(', ') }] : []),
    { id: 'validity', name: texts.validity, value: formatSpan(deployment.validityMs) },
    { id: 'bundle', name: texts.bundle, value: <MonoId id={deployment.bundleId} head={8} tail={4} /> },
    { id: 'id', name: texts.id, value: <MonoId id={deployment.id} head={8} tail={4} /> },
    ...(workflow
      ? [
          {
            id: 'workflow',
            name: texts.workflow,
            value: workflow.deleted ? texts.workflowGone : <TextLink href={`/w/${workflow.id}`}>{workflow.name}</TextLink>,
          },
        ]
      : []),
    { id: 'since', name: texts.since, value: <TimeAgo atMs={deployment.createdMs} /> },
  ]
}

/** The hosts, calls and secrets that the owner allowed. */
export function Permissions({
  deployment: { permissions, targets, substrateTargets },
  chains,
}: {
  deployment: Deployment
  chains: LabelledChains
}) {
  const texts = deploymentTexts.permissions
  const reads = [...permissions.hosts, ...permissions.chainsRead.map((id) => chainName(id, chains))]
  const calls = new Map<string, { call: string; name: string; count: number }>()
  for (const { chain, interface: signature, safe, chainName: name } of targets) {
    const call = safe ? texts.safeCalls(safe) : signature
    calls.set(`${chain} ${call}`, { call, name, count: (calls.get(`${chain} ${call}`)?.count ?? 0) + 1 })
  }
  return (
    <FactsSection title={texts.title}>
      <p className="text-ink-3 text-xs">{texts.reads}</p>
      <ul className="mb-2 text-xs">
        {reads.length === 0 && <li className="text-ink-2">{texts.nothing}</li>}
        {reads.map((host) => (
          <li key={host} className="figures break-all">
            {host}
          </li>
        ))}
      </ul>
      {targets.length > 0 && (
        <>
          <p className="text-ink-3 text-xs">{texts.writes}</p>
          <ul className="text-xs">
            {[...calls].map(([key, { call, name, count }]) => (
              <li key={key}>
                <span className="figures break-all">{call}</span> <span className="text-ink-3">{`${name}${texts.times(count)}`}</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {substrateTargets.length > 0 && (
        <>
          <p className="mt-2 text-ink-3 text-xs">{texts.extrinsics}</p>
          <ul className="text-xs">
            {substrateTargets.map(({ node, chain, call, chainName: name }) => (
              <li key={`${node}/${chain}`}>
                <span className="figures break-all">{call ?? texts.feedUpdate}</span> <span className="text-ink-3">{name}</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {permissions.secrets && (
        <>
          <p className="mt-2 text-ink-3 text-xs">{texts.secrets}</p>
          <ul className="figures break-all text-xs">
            {permissions.secrets.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </>
      )}
      {permissions.gatewayTrust && <p className="mt-2 text-warn text-xs">{texts.gateway}</p>}
    </FactsSection>
  )
}

/** The account that pays for gas on one chain. */
export function Relayer({ chain: { name, symbol, relayer } }: { chain: ChainInfo }) {
  const texts = deploymentTexts.relayer
  if (!relayer)
    return (
      <FactsSection title={texts.title} end={name}>
        <p className="text-warn text-xs">{texts.none}</p>
      </FactsSection>
    )
  const balance = relayer.balanceWei === null ? texts.unknown : `${truncateDecimals(weiToDecimal(BigInt(relayer.balanceWei)), 4)} ${symbol}`
  return (
    <FactsSection title={texts.title} end={name}>
      <KeyValue
        facts={[
          { id: 'account', name: texts.account, value: <MonoId id={relayer.address} head={8} tail={4} /> },
          {
            id: 'balance',
            name: texts.balance,
            value: <span className={relayer.low ? 'text-warn' : undefined}>{balance}</span>,
            mono: true,
          },
        ]}
      />
      <p className="break-words mt-1 text-ink-3 text-xs">{relayer.howToFund}</p>
    </FactsSection>
  )
}

/** Every signed version, newest first. */
export function Versions({ deployment: { versions, version, status } }: { deployment: Deployment }) {
  const texts = deploymentTexts.versions
  return (
    <FactsSection title={texts.title}>
      <ol className="flex flex-col gap-1 text-xs">
        {versions
          .toSorted((a, b) => b.n - a.n)
          .map(({ n, bundleId, revision, createdMs }) => (
            <li key={n} className="py-0.5">
              <span className="flex items-baseline justify-between gap-2">
                <span>
                  <span className="font-medium">{texts.version(n)}</span>
                  {n === version && status === 'running' && <span className="text-ink-3">, {texts.current}</span>}
                </span>
                <MonoId id={bundleId} head={6} tail={4} copy={false} />
              </span>
              <span className="flex justify-between gap-2 text-2xs text-ink-3">
                <span>{revision !== null && texts.revision(revision)}</span>
                <TimeAgo atMs={createdMs} />
              </span>
            </li>
          ))}
      </ol>
    </FactsSection>
  )
}
