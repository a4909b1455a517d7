import { expect, it, vi } from 'vitest'
import { printPlan } from './print-outcome'

it('counts all warnings, and prints them in the order of their harm', () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  const warnings = ['short_history', 'state_discarded', 'feed_left'].map((code) => ({ code, message: 'Message.', remedy: 'Remedy.' }))
  const diagnostics = ['inner_host', 'scaled_twice'].map((code) => ({ severity: 'warning' as const, code, message: 'Message.' }))
  printPlan({ deployment: undefined, terms: {}, changes: [], warnings }, diagnostics, { name: 'Feed', owner: 'owner', url: 'url' }, false)
  const [count, ...lines] = printed.mock.calls.flat()
  expect(count).toBe('5 warnings (1 about broken consumers, 1 about discarded state, 1 about bad data):')
  expect(lines.join().match(/\w+_\w+/g)).toEqual(['feed_left', 'state_discarded', 'scaled_twice', 'inner_host', 'short_history'])
})

it('still prints the severe warnings with --json', () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  const warnings = [{ code: 'demo_data' }, { code: 'safe_repeats', harm: 'state' }, { code: 'feed_left' }].map((one) => ({
    ...one,
    message: '',
    remedy: '',
  }))
  printPlan({ terms: {}, changes: [], warnings }, [], { name: 'Feed' }, true)
  expect(printed.mock.calls.join().match(/\w+_\w+/g)).toEqual(['feed_left', 'safe_repeats'])
})
