import { Minus, Plus } from 'lucide-react'
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { PermissionChange, Quote } from '@/app/_schemas'
import { Mono } from '@/app/_ui/display/mono'
import { formatBytes, formatCount } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import type { Change } from '../../versions/diff/diff-words'
import { feedTexts } from '../feed-texts'
import { deployTexts as texts } from '../texts'
import { EditList } from './edit-list'
import { Folded, MAX_LISTED } from './folded'

interface ChangeSectionProps {
  change: NonNullable<Quote['change']>
  /** Changed bricks, settings, wires and deployment terms. */
  edits: readonly Change[]
  chains: NamedChains
}

/** How a new version differs from the running one: its edits, then its added and removed permissions. Unchanged permissions are collapsed. */
export function ChangeSection({ change: { permissions, same }, edits, chains }: ChangeSectionProps) {
  const labelledPermissions = permissions.map((permission) => ({ ...permission, what: withChainNames(permission.what, chains) }))
  const withState = (state: PermissionChange['state']) => labelledPermissions.filter((permission) => permission.state === state)
  const [added, removed, kept] = [withState('added'), withState('removed'), withState('kept')]
  const changes = added.length + removed.length
  return (
    <SheetSection title={texts.change} hint={changes === 0 ? undefined : texts.changeHint(added.length, removed.length)}>
      {edits.length > 0 && <EditList label={texts.edits} edits={edits} chains={chains} className="mb-3" />}
      {changes === 0 ? (
        <p className="text-ink-2 text-xs">{same ? texts.changeSame : texts.changeNothing}</p>
      ) : (
        <div className="overflow-hidden rounded-3 border border-line-strong">
          <Lines state="added" permissions={added} />
          <Lines state="removed" permissions={removed} />
        </div>
      )}
      {kept.length > 0 && (
        <Folded summary={texts.changeKept(kept.length)} className="mt-2">
          <Lines state="kept" permissions={kept} />
        </Folded>
      )}
    </SheetSection>
  )
}

const STATE_STYLES = {
  added: { row: 'bg-warn-soft', mark: <Plus size={13} className="text-warn" />, text: '' },
  removed: { row: '', mark: <Minus size={13} className="text-ink-3" />, text: 'text-ink-3 line-through' },
  kept: { row: '', mark: null, text: 'text-ink-2' },
} as const

/** Replaces a long list of writes to feeds with their number. The section Feeds lists them. */
function countFeedWrites(permissions: readonly PermissionChange[]): readonly PermissionChange[] {
  const writes = permissions.filter(({ kind, what }) => kind === 'write' && what.includes(': feed.'))
  const [first] = writes
  if (!first || writes.length <= MAX_LISTED) return permissions
  return [{ ...first, what: feedTexts.changes.writes(writes.length) }, ...permissions.filter((one) => !writes.includes(one))]
}

function Lines({ state, permissions }: { state: PermissionChange['state']; permissions: readonly PermissionChange[] }) {
  if (permissions.length === 0) return null
  const stateStyle = STATE_STYLES[state]
  return (
    <ul aria-label={texts.changeStates[state]} className="not-first:border-line not-first:border-t">
      {countFeedWrites(permissions).map((permission) => (
        <li
          key={`${permission.kind} ${permission.what}`}
          className={`grid grid-cols-[1rem_6.5rem_minmax(0,1fr)] items-baseline gap-x-2 px-2.5 py-1 text-xs ${stateStyle.row}`}
        >
          <span aria-hidden="true" className="translate-y-0.5">
            {stateStyle.mark}
          </span>
          <span className="text-ink-2">{texts.changeKinds[permission.kind]}</span>
          <Mono className={`break-words ${permission.kind === 'limit' ? '' : stateStyle.text}`}>{formatPermission(permission)}</Mono>
        </li>
      ))}
    </ul>
  )
}

/** Formats a permission. A limit shows its values before and after. */
export function formatPermission({ kind, what, now, was }: PermissionChange): string {
  if (kind === 'trust') return texts.changeTrust
  if (kind === 'target')
    return Object.entries(texts.changeContracts).reduce(
      (text, [contract, label]) => text.replace(new RegExp(` ${contract}$`), ` ${label}`),
      what,
    )
  if (kind !== 'limit' || now === undefined || was === undefined) return what
  const format = what === 'bytes' ? formatBytes : what === 'timeMs' ? formatSeconds : formatCount
  return texts.changeFromTo(format(was), format(now), texts.changeLimits[what] ?? '')
}

const formatSeconds = (ms: number): string => `${formatCount(Math.round(ms / 1000))}\u00a0s`
