import { Plus, X } from 'lucide-react'
import type { Problem } from '@/app/_client/api'
import type { Quote, SubstrateTarget, TargetCheck } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Combo } from '@/app/_ui/controls/combo'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { Mono } from '@/app/_ui/display/mono'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { Menu } from '@/app/_ui/overlays/menu'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { familyOf, splitByFamily } from '@/bricks/kit/chains/chain-id'
import type { Graph, SettlementPoint } from '@/engine/core'
import { AnswerTarget } from '../answer-target'
import type { OfferedChain } from '../chain-terms'
import { chainsFor, type DeployForm, type TargetDraft } from '../deploy-form'
import { feedTexts } from '../feed-texts'
import { SafeTarget } from '../safe-target'
import { substrateTexts } from '../substrate/substrate-texts'
import { Takeover } from '../takeover'
import { deployTexts } from '../texts'
import { CurrentFeedState } from './feed-state'
import { shareTargets } from './share-targets'
import { SharedFeedsList, SharedFeedsSummary } from './shared-feeds'

const ROW = 'flex flex-wrap items-center gap-x-4 gap-y-1 border-line border-t px-3 py-2 text-xs first:border-t-0'

/** The targets of each settle brick: the chain, the address, and what is currently at that address. */
export function TargetsSection({
  graph,
  form,
  change,
  settlements,
  chains,
  quote,
  isQuoted,
  problem,
}: {
  graph: Graph
  form: DeployForm
  change: (part: Partial<DeployForm>) => void
  settlements: readonly SettlementPoint[]
  chains: readonly OfferedChain[]
  quote: Quote | undefined
  /** False if the quote’s addresses are not those of this form. */
  isQuoted: boolean
  /** Why the quote failed. A rejected takeover is repeated here, because the top of the sheet may be out of view. */
  problem: Problem | undefined
}) {
  const hasManyFeeds = settlements.filter(({ feed }) => feed).length > 1
  const noAddress = isQuoted ? deployTexts.afterOwner : feedTexts.afterForm
  return (
    <SheetSection title={deployTexts.where}>
      <div className="flex flex-col gap-3">
        {shareTargets(graph, settlements, form.targets).map(({ id, name, points }) => {
          const [point] = points
          const set = (drafts: TargetDraft[]) =>
            change({ targets: { ...form.targets, ...Object.fromEntries(points.map(({ node }) => [node, drafts])) } })
          if (point.answer) {
            const { chain } = point.answer
            const target = isQuoted ? quote?.targets.find(({ node }) => node === point.node) : undefined
            return (
              <ul key={point.node} aria-label={`${deployTexts.where}: ${point.node}`} className="rounded-3 border border-line-strong">
                <li className={ROW}>
                  <AnswerTarget
                    answer={point.answer}
                    chainName={chains.find(({ id }) => id === chain)?.name ?? chain}
                    target={target}
                    noAddress={noAddress}
                    isUpgrade={Boolean(quote?.change)}
                  />
                  {target?.check && <CheckResult check={target.check} />}
                </li>
              </ul>
            )
          }
          if (point.account) {
            const { chain, safe } = point.account
            return (
              <ul key={point.node} aria-label={`${deployTexts.where}: ${point.node}`} className="rounded-3 border border-line-strong">
                <li className={ROW}>
                  <SafeTarget safe={safe} chainName={chains.find(({ id }) => id === chain)?.name ?? chain} />
                </li>
              </ul>
            )
          }
          const drafts = form.targets[point.node] ?? []
          const usable = point.call ? [] : chainsFor(point, chains).filter(({ isWritable }) => isWritable !== false)
          const addableChains = usable.filter(({ id }) => !point.feed || !drafts.some(({ chain }) => chain === id))
          // A quote lists each family’s targets separately.
          const evmIndexOf = (index: number) => splitByFamily(drafts.slice(0, index)).evm.length
          const removerOf = (index: number) => (drafts.length > 1 ? () => set(drafts.toSpliced(index, 1)) : undefined)
          return (
            <div key={point.node}>
              {name === undefined && hasManyFeeds && point.feed && <p className="mb-1 text-ink-2 text-xs">{point.feed.description}</p>}
              <ul aria-label={`${deployTexts.where}: ${id}`} className="rounded-3 border border-line-strong">
                {drafts.map((draft, index) =>
                  name !== undefined ? (
                    <SharedRow
                      key={draft.chain}
                      feeds={{ name, points, chain: draft.chain, quote: isQuoted ? quote : undefined }}
                      chainName={chains.find(({ id }) => id === draft.chain)?.name ?? draft.chain}
                      noAddress={noAddress}
                      onRemove={removerOf(index)}
                    />
                  ) : familyOf(draft.chain) === 'substrate' ? (
                    <SubstrateRow
                      key={draft.chain}
                      name={chains.find(({ id }) => id === draft.chain)?.name ?? draft.chain}
                      call={point.call?.name}
                      target={
                        isQuoted
                          ? quote?.substrateTargets.find(({ node, chain }) => node === point.node && chain === draft.chain)
                          : undefined
                      }
                      onRemove={removerOf(index)}
                    />
                  ) : (
                    <TargetRow
                      // biome-ignore lint/suspicious/noArrayIndexKey: targets are told apart by their place in the list, as in the signed text
                      key={index}
                      point={point}
                      draft={draft}
                      chain={chains.find(({ id }) => id === draft.chain)}
                      target={isQuoted ? quote?.targets.filter(({ node }) => node === point.node)[evmIndexOf(index)] : undefined}
                      noAddress={noAddress}
                      isLoading={isQuoted && !quote}
                      isUpgrade={Boolean(quote?.change)}
                      onChange={(next) => set(drafts.with(index, next))}
                      onRemove={removerOf(index)}
                    />
                  ),
                )}
              </ul>
              {addableChains.length > 0 && (usable.length > 1 || splitByFamily(drafts).evm.length === 0) && (
                <Menu
                  label={deployTexts.addChain}
                  align="start"
                  trigger={
                    <Button variant="ghost" size="sm" className="mt-1 disabled:invisible" icon={<Plus size={12} aria-hidden="true" />}>
                      {deployTexts.addChain}
                    </Button>
                  }
                  entries={addableChains.map(({ id, name }) => ({
                    id,
                    label: name,
                    onSelect: () => set([...drafts, { chain: id, contract: point.feed ? 'feed' : '' }]),
                  }))}
                />
              )}
            </div>
          )
        })}
        {(problem?.code === 'target_no_feed' || problem?.code === 'chain_not_writable') && (
          <div className="text-xs">
            <CheckResult check={{ state: 'failed', message: problem.detail, remedy: problem.remedy }} />
          </div>
        )}
      </div>
    </SheetSection>
  )
}

function TargetRow({
  point,
  draft,
  chain,
  target,
  noAddress,
  isLoading,
  isUpgrade,
  onChange,
  onRemove,
}: {
  point: SettlementPoint
  draft: TargetDraft
  chain: OfferedChain | undefined
  target: Quote['targets'][number] | undefined
  /** Shown while a feed’s address is not known. */
  noAddress: string
  isLoading: boolean
  isUpgrade: boolean
  onChange: (draft: TargetDraft) => void
  onRemove: (() => void) | undefined
}) {
  const onContract = (address: string) => onChange({ ...draft, contract: address.trim() })
  const isCurrent = target?.address === draft.contract.toLowerCase()
  return (
    <li className={ROW}>
      <span className="min-w-24 font-medium">{chain?.name ?? draft.chain}</span>
      {draft.feed ? (
        <TextInput
          mono
          aria-label={feedTexts.existing}
          placeholder="0x…"
          value={draft.contract}
          onChange={(event) => onContract(event.target.value)}
          className="min-w-40 flex-1"
        />
      ) : point.feed && draft.contract === 'feed' ? (
        <span className="flex-1 max-sm:min-w-40 sm:whitespace-nowrap">
          {target?.address ? (
            <Mono title={target.address} className="whitespace-nowrap">
              {shortenId(target.address, 10, 8)}
            </Mono>
          ) : isLoading ? (
            <Skeleton className="h-3 w-40" />
          ) : (
            <span className="text-ink-3">{noAddress}</span>
          )}
        </span>
      ) : (
        <Combo
          mono
          aria-label={deployTexts.contract}
          placeholder="0x…"
          value={draft.contract}
          options={(chain?.samples ?? []).map(({ name, address }) => ({ value: address, words: name, label: name }))}
          onChange={onContract}
          className="min-w-40 flex-1"
        />
      )}
      {isLoading && point.feed && <Skeleton className="h-lh w-32" />}
      {target && (isCurrent || !draft.feed) && <CurrentTargetState target={target} />}
      {onRemove && <RemoveButton name={chain?.name ?? draft.chain} onClick={onRemove} />}
      {target?.check && isCurrent && <CheckResult check={target.check} />}
      {target && (isCurrent || draft.contract === 'feed') && <Takeover target={target} isUpgrade={isUpgrade} />}
    </li>
  )
}

interface SharedRowProps {
  feeds: Parameters<typeof SharedFeedsSummary>[0]
  chainName: string
  noAddress: string
  onRemove: (() => void) | undefined
}

function SharedRow({ feeds, chainName, noAddress, onRemove }: SharedRowProps) {
  return (
    <li className={ROW}>
      <span className="min-w-24 font-medium">{chainName}</span>
      <SharedFeedsSummary {...feeds} />
      {onRemove && <RemoveButton name={chainName} onClick={onRemove} />}
      <SharedFeedsList {...feeds} noAddress={noAddress} />
    </li>
  )
}

interface SubstrateRowProps {
  name: string
  /** The brick’s extrinsic, or undefined for a feed. */
  call: string | undefined
  target: SubstrateTarget | undefined
  onRemove: (() => void) | undefined
}

function SubstrateRow({ name, call, target, onRemove }: SubstrateRowProps) {
  const feed = target?.feed
  return (
    <li className={ROW}>
      <span className="min-w-24 font-medium">{name}</span>
      <span className="min-w-0 flex-auto break-words">
        {call && <Mono>{call}</Mono>}
        {feed && <Mono title={`${substrateTexts.feedKey} ${feed.key}`}>{shortenId(feed.key, 10, 8)}</Mono>}
      </span>
      {call && <span className="text-ink-3">{substrateTexts.callFrom}</span>}
      {feed && <CurrentFeedState now={feed.now} />}
      {onRemove && <RemoveButton name={name} onClick={onRemove} />}
    </li>
  )
}

const RemoveButton = ({ name, onClick }: { name: string; onClick: () => void }) => (
  <IconButton size="sm" label={`${deployTexts.removeTarget} ${name}`} icon={<X size={12} aria-hidden="true" />} onClick={onClick} />
)

const CHECK_TONES = { ok: 'ok', failed: 'bad', unknown: 'warn' } as const

function CheckResult({ check: { state, message, remedy } }: { check: TargetCheck }) {
  return (
    <p role="status" className="basis-full [overflow-wrap:anywhere]">
      <ToneText tone={CHECK_TONES[state]}>{message}</ToneText>
      {remedy && <span className="block pl-5 text-ink-2">{remedy}</span>}
    </p>
  )
}

/** Describes what is currently at a target’s address. */
function CurrentTargetState({ target: { feed } }: { target: Quote['targets'][number] }) {
  return feed ? <CurrentFeedState now={feed.now} /> : <span className="text-ink-3">{deployTexts.receiver}</span>
}
