import type { NodeInvitation } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Badge } from '@/app/_ui/display/badge'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { Mono } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { invitationTexts as texts } from './texts'

interface Props {
  invitation: NodeInvitation
  number: number
  /** Known only until the page is reloaded, because the installation stores no token. */
  command: string | undefined
  /** Whether it asks for all the chains and secrets that are needed now. */
  isCurrent: boolean
  busy: boolean
  onReplace: () => void
  onWithdraw: () => void
}

const ROW = 'flex flex-col gap-1.5 border-line px-3 py-2 not-first:border-t [overflow-wrap:anywhere]'
const formatDay = (atMs: number) => new Date(atMs).toLocaleDateString('en-GB', { day: 'numeric', month: 'long' })

/** One invitation: its command while it is open, and afterwards who has joined. */
export function InvitationRow({ invitation: { state, operator, expiresMs }, number, command, isCurrent, busy, ...actions }: Props) {
  if (operator)
    return (
      <li aria-label={texts.row(number)} className={ROW}>
        <div className="flex flex-wrap items-center justify-between gap-x-4">
          <span className="font-medium">{texts.joined(operator.name)}</span>
          <Badge tone={operator.isOnline ? 'ok' : 'idle'}>{operator.isOnline ? texts.online : texts.offline}</Badge>
        </div>
        <Mono className="text-ink-2">{operator.address}</Mono>
      </li>
    )
  const isOpen = state === 'open'
  const isUsable = isOpen && isCurrent && command !== undefined
  return (
    <li aria-label={texts.row(number)} className={ROW}>
      <div className="flex items-center gap-2">
        <div className="flex min-w-0 flex-1 flex-wrap gap-x-2">
          <span className="font-medium">{texts.row(number)}</span>
          <span className="text-ink-2">{isOpen ? texts.waiting(formatDay(expiresMs)) : texts.expired}</span>
        </div>
        {!isUsable && (
          <Button size="sm" disabled={busy} onClick={actions.onReplace}>
            {texts.replace}
          </Button>
        )}
        <Button size="sm" variant="ghost" disabled={busy} onClick={actions.onWithdraw}>
          {texts.withdraw}
        </Button>
      </div>
      {isUsable && (
        <CodeBlock wrap small label={texts.command(number)} text={command} className="[&_pre]:pr-6 pointer-coarse:[&_pre]:pr-9" />
      )}
      {isOpen && !isCurrent && <ToneText tone="warn">{texts.otherNeeds}</ToneText>}
    </li>
  )
}
