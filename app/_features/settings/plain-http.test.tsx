import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { uploadWarning } from '@/app/_format/plain-http'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { AlertChannelFields } from './alert-channel-fields'
import { type AlertChannelForm, emptyChannelForm } from './alert-channel-form'
import { STORE_FIELDS } from './publishing/store-form'

test.each<[Partial<AlertChannelForm>, boolean]>([
  [{ channel: 'webhook', url: ' HTTP://hooks.invalid/key' }, true],
  [{ channel: 'slack', url: 'http://localhost.invalid/key' }, true],
  [{ channel: 'email', security: 'none' }, true],
  [{ channel: 'email', url: 'http://hooks.invalid/key' }, false],
  [{ channel: 'webhook', url: 'https://hooks.invalid/key' }, false],
  [{ channel: 'webhook', url: 'http://localhost:8080/key' }, false],
  [{ channel: 'webhook', url: 'http:' }, false],
])('the alert channel %j is marked as unencrypted: %s', (typed, isWarned) => {
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <AlertChannelFields form={{ ...emptyChannelForm, ...typed }} missing={undefined} onChange={() => {}} />
    </TooltipProvider>,
  )
  expect(html.includes('Anyone on the network path')).toBe(isWarned)
})

test('every URL that a store uploads to gets the warning, and its gateway does not', () => {
  const names = Object.values(STORE_FIELDS).flatMap((fields) => fields.map(({ name }) => name))
  const warned = names.filter((name) => uploadWarning(name, 'http://store.invalid'))
  expect(warned).toEqual(['nodeUrl', 'pinataUrl', 'url', 'lighthouseUrl', 'bundlerUrl'])
})
