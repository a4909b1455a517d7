import { expect, it } from 'vitest'
import { checkFields, fieldsOf, settingsOf, withUrl } from './request-fields'

const url = 'https://api.example.com/'
const request = {
  url,
  auth: 'oauth2',
  tokenUrl: url,
  clientId: 'fund',
  authValue: '{secret:KEY}',
  tokenFields: { audience: url, a: 'b=c' },
}

it('keeps the settings of a request, and drops those of another kind of authentication', () => {
  expect(settingsOf(fieldsOf(request))).toEqual(request)
  expect(settingsOf({ ...fieldsOf(request), auth: 'bearer', authValue: ' ' })).toEqual({ url })
})

it('accepts a pasted secret, and marks the fields that are incomplete', () => {
  expect(checkFields({ ...fieldsOf(request), authValue: 'pasted-secret' })).toBeUndefined()
  expect(Object.keys(checkFields({ url, auth: 'oauth2' }) ?? {})).toEqual(['tokenUrl', 'clientId', 'authValue'])
  expect(checkFields({ ...fieldsOf(request), tokenFields: 'audience' })).toHaveProperty('tokenFields')
})

it('keeps the line breaks of a text to sign in its one-line field', () => {
  expect(settingsOf(fieldsOf({ url, auth: 'hmac', hmacText: '{method}\n{body}\n' })).hmacText).toBe('{method}\\n{body}\\n')
})

it('takes neither a plain-text key nor approved redirects to another origin', () => {
  const earlier = { url, auth: 'bearer', authValue: 'old-key', redirectHosts: 'files.example.com' }
  const other = 'https://other.example/'
  expect(settingsOf(withUrl(earlier, other, earlier))).toEqual({ url: other })
  expect(withUrl(earlier, `${url}v2`, earlier)).toEqual({ ...earlier, url: `${url}v2` })
  expect(withUrl({ ...earlier, authValue: 'new-key' }, other, earlier).authValue).toBe('new-key')
})

it('takes no signature headers or query to another origin, however they were typed', () => {
  const typed = { url, auth: 'hmac', hmacHeaders: 'id=fund\nkey={secret:KEY}\n', hmacQuery: 'key=plain&sign={signature} ' }
  expect(withUrl(typed, 'https://other.example/', settingsOf(typed))).toEqual({ url: 'https://other.example/', auth: 'hmac' })
})
