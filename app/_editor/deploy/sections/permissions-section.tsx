import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { Quote } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { bricks } from '@/bricks'
import { type Compiled, catalogueOf, findBrick } from '@/engine/core'
import { substrateTexts } from '../substrate/substrate-texts'
import { deployTexts as texts } from '../texts'

const catalogue = catalogueOf(bricks)

interface PermissionsSectionProps {
  compiled: Compiled
  quote: Quote | undefined
  chains: NamedChains
}

/**
 * Lists what the bundle may read, call and send. The compiler knows all of it, so the list is there before the quote, which only adds
 * details. Writes to feeds, answers and calls from a Safe are not repeated here, because Targets shows them.
 */
export function PermissionsSection({ compiled: { permissions, settlements, plan }, quote, chains }: PermissionsSectionProps) {
  const { hosts, chainsRead, secrets = [] } = permissions
  const reads = [...hosts, ...chainsRead.map((id) => withChainNames(id, chains))]
  const calls = settlements.flatMap((point) => (point.feed || point.answer || point.call || point.account ? [] : point.interface))
  const extrinsics = settlements.flatMap(({ call }) => (call ? `${call.name} on ${withChainNames(call.chain, chains)}` : []))
  const effects = plan.steps.flatMap(({ kind, brick, version }) =>
    kind === 'effect' ? (findBrick(catalogue, brick, version)?.title ?? brick) : [],
  )
  return (
    <SheetSection title={texts.may}>
      <dl className="grid gap-x-4 gap-y-1.5 text-xs sm:grid-cols-[auto_minmax(0,1fr)]">
        <Row name={texts.reads} items={reads.length > 0 ? reads : [texts.none]} mono={reads.length > 0} />
        <Row name={texts.writes} items={calls} mono />
        <Row name={substrateTexts.calls} items={extrinsics} mono />
        <Row name={texts.effects} items={quote?.effects ?? effects} />
        <Row name={texts.secrets} items={quote?.secrets.map(({ name, hosts }) => texts.secretTo(name, hosts)) ?? secrets} mono />
        <Row name={texts.sealed} items={quote?.sealed?.map(({ name }) => name) ?? []} mono />
      </dl>
    </SheetSection>
  )
}

function Row({ name, items, mono = false }: { name: string; items: readonly string[]; mono?: boolean }) {
  if (items.length === 0) return null
  return (
    <>
      <dt className="text-ink-3">{name}</dt>
      <dd>
        <ul className={cx('flex flex-wrap gap-x-4 gap-y-1 [overflow-wrap:anywhere]', mono && 'figures')}>
          {[...new Set(items)].map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      </dd>
    </>
  )
}
