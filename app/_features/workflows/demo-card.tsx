import { Play } from 'lucide-react'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { SimulatedBadge } from '@/app/_ui/display/badge'
import { workflowTexts } from './texts'

const texts = workflowTexts.welcome.demo

/** Opens the editor on a dry run in which two workers lie. */
export const DEMO_HREF = '/w/new?demo=1'

/** The picture’s sample values. The agreed one is the median of the five honest workers. */
const WORKERS = [
  { value: '2,650.12', lies: false },
  { value: '3,418.70', lies: true },
  { value: '2,650.09', lies: false },
  { value: '2,650.15', lies: false },
  { value: '2,650.11', lies: false },
  { value: '1,802.33', lies: true },
  { value: '2,650.14', lies: false },
]
const AGREED = '2,650.12'
const ROW_HEIGHT = 24
const HEIGHT = WORKERS.length * ROW_HEIGHT
const MIDDLE = HEIGHT / 2

/** Shows what a committee is for, and leads to the dry run that does it. */
export function DemoCard() {
  return (
    <section aria-label={texts.title} className="grid overflow-hidden rounded-4 border border-line bg-raised shadow-1 md:grid-cols-2">
      <div className="flex flex-col items-start justify-center gap-2 p-4 md:p-8">
        <SimulatedBadge>{texts.simulated}</SimulatedBadge>
        <h2 className="font-strong text-lg leading-tight tracking-tight">{texts.title}</h2>
        <p className="text-ink-2 text-sm">{texts.text}</p>
        <ButtonLink
          variant="primary"
          size="lg"
          href={DEMO_HREF}
          icon={<Play size={14} aria-hidden="true" />}
          className="mt-2 max-md:w-full"
        >
          {texts.action}
        </ButtonLink>
      </div>
      <div className="dotted flex items-center justify-center border-line p-4 max-md:border-t md:border-l md:p-6">
        <Agreement />
      </div>
    </section>
  )
}

/** Seven strands lead to one value, and those of the liars end before it. */
function Agreement() {
  return (
    <svg role="img" aria-label={texts.picture} viewBox={`0 0 364 ${HEIGHT}`} className="w-full max-w-100">
      {WORKERS.map(({ value, lies }, at) => {
        const y = (at + 0.5) * ROW_HEIGHT
        return (
          <g key={value}>
            <rect y={y - 6} width={12} height={12} rx={3} className={lies ? 'fill-bad-fill' : 'fill-ok-fill'} />
            <text x={20} y={y + 4} className={`figures text-xs ${lies ? 'fill-bad' : 'fill-ink-2'}`}>
              {value}
            </text>
            {lies ? (
              <path d={`M86 ${y}h22m3 -3l6 6m0 -6l-6 6`} className="fill-none stroke-bad-fill" strokeWidth={1.25} />
            ) : (
              <path d={`M86 ${y}h40C180 ${y} 166 ${MIDDLE} 220 ${MIDDLE}h12`} className="fill-none stroke-accent" />
            )}
          </g>
        )
      })}
      <rect x={232} y={MIDDLE - 38} width={131} height={76} rx={8} className="fill-raised stroke-accent" />
      <text x={244} y={MIDDLE - 17} className="fill-ink-3 text-2xs">
        {texts.agreed}
      </text>
      <text x={244} y={MIDDLE + 7} className="figures fill-ink text-xl">
        {AGREED}
      </text>
      <text x={244} y={MIDDLE + 26} className="fill-ok text-2xs">
        {texts.quorum}
      </text>
    </svg>
  )
}
