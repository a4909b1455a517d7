import { zeroAddress } from 'viem'
import { centsOf, formatCents, formatWei } from '@/app/_format/gas'
import type { ChainCost } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { KeyValue } from '@/app/_ui/display/key-value'
import { formatCount } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { answerTexts } from '../answer-texts'
import { type ChainDraft, countFeedsOn, DEFAULT_CHAIN, hasGroupOn, hasRouterOn, readAccount } from '../chain-terms'
import type { FormContext } from '../deploy-form'
import { feedTexts as texts } from '../feed-texts'
import type { PolicyProps } from './policy-sections'

const KINDS = ['last16', 'full'] as const

/** The controller of the second-generation feeds and the router that the deployment creates, and the feeds’ history and group, for each chain. */
export function FeedSettingsSection({ form, change, quote, context: { chains, running } }: PolicyProps & { context: FormContext }) {
  const shown = chains
    .filter(({ id }) => traitsOf(id).hasContracts)
    .map(({ id, name, ...facts }) => ({
      id,
      name,
      feeds: countFeedsOn(id, form.targets),
      hasGroup: hasGroupOn({ id, ...facts }, form, running),
      hasRouter: hasRouterOn(id, form.targets),
    }))
    .filter(({ feeds, hasRouter }) => feeds.all > 0 || hasRouter)
  if (shown.length === 0) return null
  const hasFeeds = shown.some(({ feeds }) => feeds.own > 0)
  const { router } = answerTexts
  const routerTitle = hasFeeds ? router.withFeeds : router.title
  return (
    <SheetSection title={shown.some(({ hasRouter }) => hasRouter) ? routerTitle : texts.title} hint={texts.hint}>
      <div className="flex flex-col gap-4">
        {shown.map(({ id, ...chain }) => (
          <ChainSettings
            key={id}
            {...chain}
            isLocked={chain.hasRouter && hasRouterOn(id, running?.targets)}
            draft={form.chains[id] ?? DEFAULT_CHAIN}
            cost={quote?.costs.find(({ chain }) => chain === id)}
            onChange={(draft) => change({ chains: { ...form.chains, [id]: draft } })}
          />
        ))}
      </div>
      {hasFeeds && running && <p className="mt-2 text-2xs text-ink-3">{texts.firstController}</p>}
    </SheetSection>
  )
}

interface ChainSettingsProps {
  name: string
  feeds: ReturnType<typeof countFeedsOn>
  hasGroup: boolean
  hasRouter: boolean
  /** The running version has a router here, whose address depends on the controller. */
  isLocked: boolean
  draft: ChainDraft
  cost: ChainCost | undefined
  onChange: (draft: ChainDraft) => void
}

function ChainSettings({ name, feeds, hasGroup, hasRouter, isLocked, draft, cost, onChange }: ChainSettingsProps) {
  const hasFeed = feeds.own > 0
  const controller = readAccount(draft.controller)
  const history = cost?.history
  const help = [...(hasRouter ? [answerTexts.router] : []), ...(hasFeed ? [texts] : hasGroup && feeds.all > 0 ? [texts.group] : [])]
    .map(({ noController, controllerHelp }) => (controller === zeroAddress ? noController : controllerHelp))
    .join(' ')
  return (
    <div className="flex flex-col gap-3">
      {help !== '' && (
        <Field
          label={texts.controller(name)}
          error={controller === undefined ? texts.notAnAccount : undefined}
          help={isLocked ? answerTexts.router.locked : help}
        >
          <TextInput
            mono
            disabled={isLocked}
            placeholder={texts.nobody}
            value={draft.controller}
            onChange={(event) => onChange({ ...draft, controller: event.target.value })}
          />
        </Field>
      )}
      {hasFeed && (
        <div className="flex flex-col gap-2">
          <p aria-hidden="true" className="font-medium text-xs">
            {texts.history(name)}
          </p>
          <Segmented
            label={texts.history(name)}
            value={draft.keepsAll ? 'full' : 'last16'}
            options={KINDS.map((value) => ({ value, label: texts.kinds[value] }))}
            onValueChange={(kind) => onChange({ ...draft, keepsAll: kind === 'full' })}
          />
          {history && (
            <KeyValue
              dense
              facts={KINDS.map((kind) => ({ id: kind, name: texts.kinds[kind], value: formatWriteCost(history[kind], cost), mono: true }))}
            />
          )}
          <p className="text-2xs text-ink-3">{texts.historyHelp}</p>
        </div>
      )}
      {feeds.all > 0 && (
        <div>
          <Checkbox
            label={<span className="font-medium text-xs">{(feeds.all === 1 ? texts.group.labelOfOne : texts.group.label)(name)}</span>}
            checked={hasGroup}
            onCheckedChange={(group) => onChange({ ...draft, group })}
          />
          <p className="text-2xs text-ink-3">
            {describeGroupCost(feeds.all, cost?.grouping)} {controller === zeroAddress ? texts.group.noFreeze : texts.group.freeze}
          </p>
        </div>
      )}
    </div>
  )
}

function describeGroupCost(feeds: number, grouping: ChainCost['grouping']): string {
  if (feeds === 1) return texts.group.costsMore(grouping && formatCount(grouping.groupedGas - grouping.separateGas))
  const saving = grouping ? [texts.group.saves(formatCount(grouping.groupedGas), formatCount(grouping.separateGas))] : []
  return [texts.group.together(grouping?.transactions ?? 1), ...saving].join(' ')
}

function formatWriteCost({ gasPerWrite, weiPerWrite }: NonNullable<ChainCost['history']>['full'], { symbol, coinUsd }: ChainCost): string {
  if (weiPerWrite === null) return texts.price(formatCount(gasPerWrite), undefined)
  const cents = coinUsd === null ? 0n : centsOf(weiPerWrite, coinUsd)
  return texts.price(formatCount(gasPerWrite), cents > 0n ? formatCents(cents) : `${formatWei(weiPerWrite)} ${symbol}`)
}
