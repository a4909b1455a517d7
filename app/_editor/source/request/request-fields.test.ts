import { expect, it } from 'vitest'
import { checkFields, fieldsOf, settingsOf } from './request-fields'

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
