import { cx } from '@/app/_ui/cx'
import { formatClock } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import type { RunView } from '@/engine/core'
import { describeEvent } from '@/engine/core'
import { MemberName } from '../member-name'
import { runTexts } from '../texts'
import type { StreamState } from '../use-run'

const texts = runTexts.events
/** Marks where an event’s text names a member, so that the name can be a link. */
const NAME_SLOT = '{member}'
const TONES = { neutral: 'text-ink-3', ok: 'text-ok', warn: 'text-warn', bad: 'text-bad' } as const

/** Every event of the run, newest first, and whether more may come. */
export const EventsPanel = ({ view, stream }: { view: RunView; stream: StreamState }) => (
  <Card title={texts.title} end={<Stream stream={stream} />}>
    {view.events.length === 0 && <p className="text-ink-3 text-xs">{texts.none}</p>}
    <Events events={view.events.toReversed()} members={view.members} />
  </Card>
)

function Events({ events, members }: Pick<RunView, 'events' | 'members'>) {
  return (
    <ol className="text-xs" reversed>
      {events.map((event) => {
        const { text, detail, tone } = describeEvent(event, () => NAME_SLOT)
        const [before, after] = text.split(NAME_SLOT)
        const worker = 'worker' in event.data ? event.data.worker : undefined
        const member = members.find(({ address }) => address === worker)
        return (
          <li key={event.seq} className="flex min-h-row items-center gap-2 border-line border-t py-1 first:border-t-0">
            <time dateTime={new Date(event.at).toISOString()} className="figures shrink-0 text-2xs text-ink-3">
              {formatClock(event.at, 'ms')}
            </time>
            <span className="min-w-0 flex-1">
              {before}
              {after !== undefined && (member ? <MemberName member={member} /> : worker?.slice(0, 8))}
              {after}
            </span>
            <span title={detail} className={cx('figures max-w-28 shrink-0 md:max-w-96 truncate text-right text-2xs', TONES[tone])}>
              {detail}
            </span>
          </li>
        )
      })}
    </ol>
  )
}

function Stream({ stream }: { stream: StreamState }) {
  const isLive = stream.kind === 'live'
  const isLost = stream.kind === 'retrying'
  const statusText = isLost ? texts.retrying : isLive ? texts.live : stream.kind === 'closed' ? texts.closed : texts.opening
  return (
    <span role="status" className={cx('flex items-center gap-1.5', isLost && 'text-warn')}>
      <span aria-hidden="true" className={cx('size-1.5 rounded-1', isLive ? 'bg-ok-fill' : isLost ? 'bg-warn-fill' : 'bg-line-field')} />
      {statusText}
    </span>
  )
}
