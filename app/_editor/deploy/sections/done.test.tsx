import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it, vi } from 'vitest'
import { Done } from './done'

const render = (startRun?: () => Promise<void>) =>
  renderToStaticMarkup(<Done id="0x01" hasFirstRun={false} startRun={startRun} upgrade={false} settlements={[]} />)

it('offers a first run that waits for the schedule, says that it is real, and does not start it', () => {
  const startRun = vi.fn(async () => {})
  expect(render(startRun)).toMatch(/a real run.*Start the first run/)
  expect(startRun).not.toHaveBeenCalled()
  expect(render()).not.toContain('Start the first run')
})
