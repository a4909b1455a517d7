import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { NoticePlace } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { emptyChannelForm, missingIn, settingsOf } from './alert-channel-form'
import { alertChannelTexts } from './alert-channel-texts'
import { AlertChannels } from './alert-channels-card'

const place: NoticePlace = { deployment: null, host: 'hooks.example.com', updatedMs: 0, sentMs: 0, problem: null, failures: 7 }
const render = (places: NoticePlace[]) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <AlertChannels places={places} />
    </TooltipProvider>,
  )

test('an owner sees where messages go, and why one could not be sent', () => {
  expect(render([])).toContain(alertChannelTexts.add)
  expect(render([place])).toContain('hooks.example.com')
  expect(render([place])).toContain('selected="">Alert after 7 unsuccessful runs in a row')
  expect(render([place])).not.toContain(alertChannelTexts.add)
  expect(render([{ ...place, sentMs: null, problem: 'It answered 404.' }])).toContain(alertChannelTexts.notSent('It answered 404.'))
  expect(render([{ ...place, sentMs: null }])).toContain(alertChannelTexts.waits)
})

test('the dialog sends the settings of the chosen channel alone, and asks for what that needs', () => {
  const typed = {
    ...emptyChannelForm,
    url: ' https://hooks.example.com/x ',
    to: 'a@example.com, b@example.com',
    from: 'c@example.com',
    server: 's:25',
  }
  expect(settingsOf({ ...typed, channel: 'slack' })).toEqual({ channel: 'slack', url: 'https://hooks.example.com/x' })
  expect(settingsOf({ ...typed, channel: 'email' })).toMatchObject({ channel: 'email', to: ['a@example.com', 'b@example.com'], user: '' })
  expect(missingIn(typed)).toBeUndefined()
  expect(missingIn({ ...typed, user: 'me' })).toBe('password')
  expect(missingIn({ ...typed, channel: 'telegram' })).toBe('token')
})
