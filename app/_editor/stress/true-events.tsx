import { Badge } from '@/app/_ui/display/badge'
import { groupEvents, type StressResult, summarizeEvents } from '@/engine/core'
import { stressTexts as texts } from './texts'

/** The true events that do not reach the chain at once, grouped by the brick that is in their way. */
export function TrueEvents({ events }: Pick<StressResult, 'events'>) {
  if (events.length === 0) return null
  return (
    <section aria-label={texts.events} className="rounded-3 border border-line">
      <header className="px-3 py-2">
        <h3 className="font-strong text-sm">{texts.events}</h3>
        <p className="text-ink-2 text-xs">{summarizeEvents(events)}</p>
      </header>
      {groupEvents(events).map(({ title, remedy, rows }) => (
        <div key={title + remedy} className="flex flex-col gap-2 break-words border-line border-t px-3 py-2 text-xs">
          <p>
            <span className="font-strong">{title}.</span> {remedy}
          </p>
          <ul className="flex flex-col gap-2">
            {rows.map(({ event, effect, reason }) => (
              <li key={effect} className="flex gap-x-3 gap-y-1 max-sm:flex-col">
                <span className="shrink-0 sm:w-32">
                  <Badge>{event}</Badge>
                </span>
                <span className="min-w-0">
                  <span className="block font-medium">{effect}</span>
                  <span className="text-ink-2">{reason}</span>
                </span>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  )
}
