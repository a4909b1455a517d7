import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { mountHook, setIsPhone } from '@/app/_client/browser.fixture'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { HeldByOperators } from './held-by-operators'
import { SecretList } from './secret-list'
import { settingsTexts } from './texts'

const render = (secrets: Parameters<typeof SecretList>[0]['secrets']) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <SecretList secrets={secrets} />
    </TooltipProvider>,
  )

test('a secret shows its name, hosts and times, and each button says which one it is for', () => {
  const html = render([
    {
      name: 'API_KEY',
      hosts: ['api.example.com', 'b.example.com:8443'],
      createdMs: 0,
      updatedMs: 0,
      lastUsedMs: null,
      usedBy: [{ id: `0x${'1'.repeat(64)}`, name: 'Gold feed', isPaused: true }],
    },
  ])
  expect(html).toMatch(/Gold feed.*paused/)
  for (const text of [
    'API_KEY',
    'api.example.com, b.example.com:8443',
    settingsTexts.never,
    'aria-label="Replace API_KEY"',
    'aria-label="Delete API_KEY"',
  ])
    expect(html).toContain(text)
  expect(html).toContain('<caption class="sr-only">Secrets</caption>')
})

test('on a phone, a secret’s details share one cell beside its buttons', async () => {
  setIsPhone(true)
  vi.stubGlobal('location', { search: '' })
  const secrets = [{ name: 'API_KEY', hosts: ['api.example.com'], createdMs: 0, updatedMs: 0, lastUsedMs: null, usedBy: [] }]
  const list = await mountHook(() => SecretList({ owner: 'me', secrets }))
  const html = renderToStaticMarkup(<TooltipProvider>{list.current}</TooltipProvider>)
  const [, details, buttons, ...others] = html.split('<td')
  expect(details).toMatch(/API_KEY.*Allowed hosts.*api\.example\.com.*Used by.*no deployment/)
  expect(buttons).toMatch(/Replace API_KEY.*Delete API_KEY/)
  expect(others).toEqual([])
})

test('deployments that a change does not reach are listed with their command, which they can share', () => {
  const held = ['Gold', 'Oil', 'Tin'].map((name) => ({
    id: name,
    name,
    isSealed: name === 'Oil',
    command: name === 'Oil' ? 'phat deploy' : 'phat node',
  }))
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <HeldByOperators held={held} />
    </TooltipProvider>,
  )
  expect(html).toMatch(/does not reach.*Gold.*Tin.*Each operator.*phat node.*Oil.*Do not save it here.*phat deploy/)
})

test('with no secret yet it says what they are for and how to add one', () => {
  const html = render([])
  expect(html).toContain(settingsTexts.emptyTitle)
  expect(html).toContain('{secret:NAME}')
  expect(html).toContain(settingsTexts.add)
  expect(html).not.toContain('<table')
})
