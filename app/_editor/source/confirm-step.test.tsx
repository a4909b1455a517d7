import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { ConfirmStep } from './confirm-step'
import type { StepOptions } from './use-step'

const render = (text: string, options: StepOptions = {}) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <ConfirmStep {...options} text={text} blockedReason={undefined} onConfirm={() => {}} onClose={() => {}} />
    </TooltipProvider>,
  )
const isBlocked = (html: string) => /<button[^>]*aria-disabled="true"[^>]*>Confirm</.test(html)
const marked = (html: string, mark: string) =>
  [...html.matchAll(new RegExp(`data-cell="${mark}"[^>]*?aria-label="([^"]*)"`, 'g'))].map(([, name]) => name)

describe('the step that confirms a source', () => {
  it('highlights the proposed value and time, and names the guards', () => {
    const html = render(`{"data":{"price":"3412.570000000000000001","updated_at":"${new Date().toISOString()}"}}`)
    expect(marked(html, 'value')).toEqual(['price: 3412.570000000000000001'])
    expect(marked(html, 'time')).toHaveLength(1)
    expect(html).toMatch(/An age guard refuses .* needs a second provider/)
    expect(isBlocked(html)).toBe(false)
  })

  it('offers a reader its guessed range and max age, but applies neither', () => {
    const html = render(JSON.stringify({ rain: 12.4, time: new Date() }), { present: { age: false, range: false, combination: false } })
    expect(html).toMatch(/Refuse a value that is too old.*Stop a value outside a plausible range/)
    expect(html).not.toMatch(/An age guard refuses|A range guard refuses/)
  })

  it('offers an absolute spread for a rate near zero, and warns until it is accepted', () => {
    const peers = { quotes: [{ name: 'a', amount: '0.00002' }], spread: { maxSpread: '5' }, unit: undefined }
    const html = render('{"rate":-0.00001}', { peers: { ...peers, canSetSpread: true } })
    expect(html).toMatch(/Accept values within 0.00006 of each other.*far from the other sources/)
    expect(render('{"rate":-0.00001}', { peers })).not.toContain('Accept values')
  })

  it('marks how often the source is assumed to publish, unless it keeps its own max age', () => {
    const text = JSON.stringify({ rate: 5.5, time: new Date(Date.now() - 7_200_000) })
    expect(render(text)).toMatch(/aria-pressed="true"(?:(?!<button).)*On working days/)
    expect(isBlocked(render(text))).toBe(false)
    expect(render(text, { guards: { maxAgeMs: 60_000 } })).not.toContain('How often')
  })

  it('asks about the extra hour even if the source keeps its max age, and marks the answer', () => {
    const text = JSON.stringify(Array.from({ length: 24 }, (_, at) => ({ date: '2020-11-20', hour: at + 1, price: at + 0.5 })))
    const answered = (extraHour?: 'repeated') =>
      render(text, { choices: { value: '$[23].price', timeZone: 'Europe/Rome', extraHour }, guards: { maxAgeMs: 60_000 } })
    expect(answered()).toMatch(/aria-pressed="true"(?:(?!<button).)*Unknown: refuse/)
    expect(answered('repeated')).toMatch(/aria-pressed="true"(?:(?!<button).)*The repeated hour/)
  })

  it('highlights the text of an XML element that has attributes', () => {
    expect(marked(render('<r><price unit="USD">12.5</price></r>'), 'value')).toEqual(['#text: 12.5'])
  })

  it('cannot be confirmed while a question is open, or the condition is missing', () => {
    const dated = 'Date,Price\n03/04/2026,12\n'
    expect([isBlocked(render(dated)), isBlocked(render(dated, { choices: { dateOrder: 'dmy' } }))]).toEqual([true, false])
    expect(isBlocked(render('{"status":"FT","score":2}', { asksCondition: true }))).toBe(true)
  })

  it('renders a window of a long table, which includes the row that is read', () => {
    const rows = Array.from({ length: 500 }, (_, at) => `coin-${at},${at}.5`)
    const html = render(`Name,Price\n${rows.join('\n')}\n`, { choices: { value: '$[250].Price' } })
    expect(marked(html, 'value')).toEqual(['Price, row 251: 250.5'])
    expect(html.match(/<tr/g)?.length).toBeLessThan(40)
  })

  it('shows markup in a response as text', () => {
    expect(render('{"<img src=x>":"<script>1</script>","price":1}')).not.toMatch(/<img|<script/)
  })
})
