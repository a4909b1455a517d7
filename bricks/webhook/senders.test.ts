import { createHmac } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { type Delivery, Fault, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import webhook from '.'
import { SENDER_IDS, type SenderId } from './senders'

const delivery = webhook.trigger?.delivery
if (!delivery) throw new Error('The webhook takes no messages.')
const configOf = (sender: SenderId, more: Record<string, unknown> = {}) => webhook.config.parse({ sender, ...more })

const mac = (key: string | Buffer, text: string, encoding: 'hex' | 'base64') => createHmac('sha256', key).update(text).digest(encoding)
const json = { 'content-type': 'application/json' }
const form = { 'content-type': 'application/x-www-form-urlencoded' }

interface Sent extends Delivery {
  secret: string
  atMs: number
}

const stripeBody = '{"id":"evt_1NG8Du2eZvKYlo2CUI79vXWy","object":"event","type":"payment_intent.succeeded","created":1686089970}'
const alchemyBody =
  '{"webhookId":"wh_octjglnywaupz6th","id":"whevt_ogrc5v64myey69ux","createdAt":"2022-02-28T17:48:53.306Z","type":"ADDRESS_ACTIVITY"}'
const shopifyBody = '{"id":820982911946154508,"total_price":"403.00","currency":"USD"}'
const standardKey = Buffer.from('MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw', 'base64')
const standardSecret = `whsec_${standardKey.toString('base64')}`

/** Messages as they come. Where a page or library of the sender has one with its signature, it is that one. */
const messages: Readonly<Record<SenderId, Sent>> = {
  // docs.github.com/en/webhooks/using-webhooks/validating-webhook-deliveries, “Testing the webhook payload validation”
  github: {
    secret: "It's a Secret to Everybody",
    atMs: 1_700_000_000_000,
    headers: {
      ...form,
      'x-github-delivery': '72d3162e-cc78-11e3-81ab-4c9367dc0958',
      'x-github-event': 'push',
      'x-hub-signature-256': 'sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17',
    },
    body: 'Hello, World!',
  },
  // docs.stripe.com/webhooks#verify-manually: “t” and “v1”, with a “v0” that counts for nothing; the secret is used whole
  stripe: {
    secret: 'whsec_test_secret',
    atMs: 1_686_089_971_500,
    headers: {
      ...json,
      'stripe-signature': `t=1686089971,v1=${mac('whsec_test_secret', `1686089971.${stripeBody}`, 'hex')},v0=${'6f'.repeat(32)}`,
    },
    body: stripeBody,
  },
  // alchemy.com/docs/reference/notify-api-quickstart, “V2 Webhook” and “Webhook Signature & Security”
  alchemy: {
    secret: 'whsec_test',
    atMs: 1_646_070_534_000,
    headers: { ...json, 'x-alchemy-signature': mac('whsec_test', alchemyBody, 'hex') },
    body: alchemyBody,
  },
  // docs.slack.dev/authentication/verifying-requests-from-slack, whole
  slack: {
    secret: '8f742231b10e8888abcd99yyyzzz85a5',
    atMs: 1_531_420_619_000,
    headers: {
      ...form,
      'x-slack-request-timestamp': '1531420618',
      'x-slack-signature': 'v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503',
    },
    body: 'token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c',
  },
  // shopify.dev/docs/apps/build/webhooks/verify-deliveries: base64, over the raw body
  shopify: {
    secret: 'hush',
    atMs: 1_700_000_000_000,
    headers: {
      ...json,
      'x-shopify-topic': 'orders/create',
      'x-shopify-webhook-id': 'b54557e4-bdd9-4b37-8a5f-bf7d70bcd043',
      'x-shopify-hmac-sha256': mac('hush', shopifyBody, 'base64'),
    },
    body: shopifyBody,
  },
  // The vector of the libraries at github.com/standard-webhooks/standard-webhooks, test “sign function works”
  standard: {
    secret: 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw',
    atMs: 1_614_265_331_000,
    headers: {
      ...json,
      'webhook-id': 'msg_p5jXN8AQM9LWM0D4loKWxJek',
      'webhook-timestamp': '1614265330',
      'webhook-signature': 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=',
    },
    body: '{"test": 2432232314}',
  },
  // tradingview.com/support/solutions/43000529348: JSON comes as application/json; nothing is signed
  tradingview: {
    secret: 'open-sesame',
    atMs: 1_700_000_000_000,
    headers: json,
    query: { secret: 'open-sesame' },
    body: '{"ticker":"BTCUSD","close":97350.5}',
  },
}

const take = (sender: SenderId, { atMs, secret, ...message }: Sent, more: Record<string, unknown> = {}) => {
  const config = configOf(sender, more)
  const input = delivery.admit(config, message, atMs, secret)
  return { input, name: delivery.verify(config, input, atMs) }
}
const codeOf = (work: () => unknown): string => {
  try {
    work()
    return 'none'
  } catch (error) {
    return Fault.from(error).code
  }
}
const payloadOf = async (sender: SenderId, trigger: Value) =>
  (await runBrick(webhook, { config: configOf(sender), trigger })).outputs.payload

describe.each(SENDER_IDS)('a message of %s', (sender) => {
  const message = messages[sender]
  const type = message.headers['content-type'] ?? ''
  it('is accepted when its preset is chosen, and keeps no secret', () => {
    expect(delivery.contentTypes(configOf(sender), message.headers)).toContain(type)
    const { input, name } = take(sender, message)
    expect(name).toMatch(/^0x[0-9a-f]{64}$/)
    expect(JSON.stringify(input)).not.toContain(message.secret)
    expect(input).toMatchObject({ signature: '' })
  })
  it('is refused when another preset is chosen, or none', () => {
    for (const other of SENDER_IDS.filter((id) => id !== sender))
      expect(
        codeOf(() => take(other, { ...message, query: {} })),
        other,
      ).toMatch(/^webhook_(unsigned|signature|secret|payload)$/)
    expect(codeOf(() => delivery.admit(webhook.config.parse({}), message, message.atMs, message.secret))).toBe('webhook_unsigned')
  })
  // TradingView signs nothing.
  const refusesChanges = () => {
    const { body } = message
    for (const at of [0, Math.floor(body.length / 2), body.length - 1]) {
      const other = String.fromCharCode(body.charCodeAt(at) ^ 1)
      const changed = body.slice(0, at) + other + body.slice(at + 1)
      expect(
        codeOf(() => take(sender, { ...message, body: changed })),
        changed,
      ).toBe('webhook_signature')
    }
    expect(codeOf(() => take(sender, { ...message, body: `${body} ` }))).toBe('webhook_signature')
    expect(codeOf(() => take(sender, { ...message, secret: standardSecret.replace('Mf', 'Mg') }))).toBe('webhook_signature')
  }
  if (sender !== 'tradingview') it('is refused when one signed byte differs, wherever it is', refusesChanges)
  it('can be sent as a test, which is accepted like the sender’s own, each time as a new one', () => {
    const config = configOf(sender)
    const { secret } = message
    const names = ['5f1c', '5f1d'].map((id) => {
      const test = delivery.signSample?.(config, { atMs: message.atMs, id, secret })
      if (!test) throw new Error('There is no test message.')
      expect(delivery.contentTypes(config, test.headers)).toContain(test.headers['content-type']?.split(';')[0])
      return delivery.verify(config, delivery.admit(config, test, message.atMs, secret), message.atMs)
    })
    expect(new Set(names).size).toBe(2)
  })
})

describe('what is signed beside the body', () => {
  const changed = (sender: SenderId, name: string, value: string) => {
    const message = messages[sender]
    return codeOf(() => take(sender, { ...message, headers: { ...message.headers, [name]: value } }))
  }
  it('is checked too: the time of Stripe, Slack and Standard Webhooks, and the id of the last', () => {
    const stripe = messages.stripe.headers['stripe-signature'] ?? ''
    expect(changed('stripe', 'stripe-signature', stripe.replace('t=1686089971', 't=1686089972'))).toBe('webhook_signature')
    expect(changed('slack', 'x-slack-request-timestamp', '1531420619')).toBe('webhook_signature')
    expect(changed('standard', 'webhook-timestamp', '1614265331')).toBe('webhook_signature')
    expect(changed('standard', 'webhook-id', 'msg_p5jXN8AQM9LWM0D4loKWxJel')).toBe('webhook_signature')
  })
  it('may not be old: a message is refused five minutes after its time', () => {
    for (const sender of ['stripe', 'slack', 'standard'] as const)
      expect(
        codeOf(() => take(sender, { ...messages[sender], atMs: messages[sender].atMs + 301_000 })),
        sender,
      ).toBe('webhook_expired')
  })
})

describe('while a sender changes its keys', () => {
  it('one signature of several is enough', () => {
    const { headers } = messages.stripe
    const [time, good] = headers['stripe-signature']?.split(',') ?? []
    const several = `${time},v1=${'ab'.repeat(32)},${good}`
    expect(codeOf(() => take('stripe', { ...messages.stripe, headers: { ...headers, 'stripe-signature': several } }))).toBe('none')
    const { headers: own } = messages.standard
    // As the test “multi sig payload is valid” of the libraries has it.
    const list = `v1,Ceo5qEr07ixe2NLpvHk3FH9bwy/WavXrAFQ/9tdO6mc= v2,Ceo5qEr07ixe2NLpvHk3FH9bwy/WavXrAFQ/9tdO6mc= ${own['webhook-signature']}`
    expect(codeOf(() => take('standard', { ...messages.standard, headers: { ...own, 'webhook-signature': list } }))).toBe('none')
  })
  it('a signature of another scheme counts for nothing', () => {
    const { headers } = messages.stripe
    const old = headers['stripe-signature']?.replace('v1=', 'v2=') ?? ''
    expect(codeOf(() => take('stripe', { ...messages.stripe, headers: { ...headers, 'stripe-signature': old } }))).toBe('webhook_unsigned')
  })
})

describe('a retry', () => {
  const nameOf = (sender: SenderId, message: Sent) => take(sender, message).name
  it('that is signed anew has the name of the first, by the message’s id', () => {
    const laterMs = messages.stripe.atMs + 3_600_000
    const seconds = Math.floor(laterMs / 1000)
    const signature = `t=${seconds},v1=${mac('whsec_test_secret', `${seconds}.${stripeBody}`, 'hex')}`
    const again = { ...messages.stripe, atMs: laterMs, headers: { ...json, 'stripe-signature': signature } }
    expect(nameOf('stripe', again)).toBe(nameOf('stripe', messages.stripe))

    const event = '{"type":"event_callback","event_id":"Ev08MFMKH6","event":{"type":"reaction_added"}}'
    const slack = (at: number): Sent => ({
      ...messages.slack,
      atMs: at * 1000,
      headers: {
        ...json,
        'x-slack-request-timestamp': `${at}`,
        'x-slack-signature': `v0=${mac(messages.slack.secret, `v0:${at}:${event}`, 'hex')}`,
      },
      body: event,
    })
    expect(nameOf('slack', slack(1_531_420_618))).toBe(nameOf('slack', slack(1_531_424_218)))

    const standard = (id: string, at: number): Sent => ({
      ...messages.standard,
      atMs: at * 1000,
      headers: {
        ...json,
        'webhook-id': id,
        'webhook-timestamp': `${at}`,
        'webhook-signature': `v1,${mac(standardKey, `${id}.${at}.{"a":1}`, 'base64')}`,
      },
      body: '{"a":1}',
    })
    expect(nameOf('standard', standard('msg_1', 1_614_265_330))).toBe(nameOf('standard', standard('msg_1', 1_614_268_930)))
    expect(nameOf('standard', standard('msg_1', 1_614_265_330))).not.toBe(nameOf('standard', standard('msg_2', 1_614_265_330)))
  })
  it('under another id that nobody signed is the same message', () => {
    for (const [sender, header] of [
      ['github', 'x-github-delivery'],
      ['shopify', 'x-shopify-webhook-id'],
    ] as const) {
      const message = messages[sender]
      const again = { ...message, atMs: message.atMs + 86_400_000, headers: { ...message.headers, [header]: 'another' } }
      expect(nameOf(sender, again), sender).toBe(nameOf(sender, message))
    }
  })
  it('of TradingView comes within seconds; the same alert an hour later is a new one', () => {
    const alert = messages.tradingview
    expect(nameOf('tradingview', { ...alert, atMs: alert.atMs + 5_000 })).toBe(nameOf('tradingview', alert))
    expect(nameOf('tradingview', { ...alert, atMs: alert.atMs + 3_600_000 })).not.toBe(nameOf('tradingview', alert))
  })
})

describe('what a message hands on', () => {
  it('is JSON, also out of a form', async () => {
    expect(await payloadOf('slack', take('slack', messages.slack).input)).toMatchObject({
      command: '/webhook-collect',
      user_name: 'roadrunner',
    })
    const body = `payload=${encodeURIComponent('{"action":"published","release":{"tag_name":"v1.2"}}')}`
    const signature = `sha256=${mac('s', body, 'hex')}`
    const { input } = take('github', { ...messages.github, secret: 's', headers: { ...form, 'x-hub-signature-256': signature }, body })
    expect(await payloadOf('github', input)).toEqual({ action: 'published', release: { tag_name: 'v1.2' } })
  })
  it('is a text where TradingView sends one, and a number where that is all', async () => {
    const { input } = take('tradingview', { ...messages.tradingview, body: 'BTCUSD crossing 97,000' })
    expect(await payloadOf('tradingview', input)).toBe('BTCUSD crossing 97,000')
    expect(await payloadOf('tradingview', take('tradingview', { ...messages.tradingview, body: '97350.5' }).input)).toBe(97350.5)
    expect(codeOf(() => take('tradingview', { ...messages.tradingview, body: '{"close": }' }))).toBe('webhook_payload')
  })
})

describe('the secret word for TradingView', () => {
  const alert = messages.tradingview
  const inBody = (word: string, more = '') => ({ ...alert, query: {}, body: `{"secret":"${word}","close":0.1234567890123456789${more}}` })
  it('may stand in the message, which is kept without it and loses no digit', () => {
    expect(take('tradingview', inBody('open-sesame')).input).toMatchObject({ body: '{"close":0.1234567890123456789}' })
  })
  it('is needed, must be right, and may stand nowhere else', () => {
    expect(codeOf(() => take('tradingview', { ...alert, query: {} }))).toBe('webhook_unsigned')
    expect(codeOf(() => take('tradingview', { ...alert, query: { secret: 'guess' } }))).toBe('webhook_signature')
    expect(codeOf(() => take('tradingview', inBody('guess')))).toBe('webhook_signature')
    expect(codeOf(() => take('tradingview', inBody('open-sesame', ',"note":"open-sesame"')))).toBe('webhook_payload')
  })
  it('makes nobody but the gateway sure, and the brick says so', () => {
    const config = configOf('tradingview')
    const witness = webhook.trigger?.witness
    expect(typeof witness === 'function' && witness(config)).toBe('gateway')
    expect(webhook.permissions?.(config)).toEqual({ gatewayTrust: true, secrets: ['WEBHOOK'] })
    expect(webhook.editor?.subtitle?.(config)).toBe('TradingView, not signed')
    expect(delivery.sender?.(config)?.setup).toContain('TradingView does not sign messages')
  })
})

describe('a question whether somebody is there', () => {
  const greet = (sender: SenderId, { atMs, secret, ...message }: Sent) => delivery.greet?.(configOf(sender), message, atMs, secret)
  // docs.slack.dev/reference/events/url_verification
  const challenge =
    '{"token":"Jhj5dZrVaK7ZwHHjRyZWjbDl","challenge":"3eZbrw1aBm2rZgRNFdxV2595E9CY3gmdALWMmHkvFXO7tYXAYM8P","type":"url_verification"}'
  const asked: Sent = {
    ...messages.slack,
    headers: {
      ...json,
      'x-slack-request-timestamp': '1531420618',
      'x-slack-signature': `v0=${mac(messages.slack.secret, `v0:1531420618:${challenge}`, 'hex')}`,
    },
    body: challenge,
  }
  it('of Slack gets its challenge back, when Slack signed it', () => {
    expect(greet('slack', asked)).toMatchObject({ status: 200, body: '3eZbrw1aBm2rZgRNFdxV2595E9CY3gmdALWMmHkvFXO7tYXAYM8P' })
    expect(codeOf(() => greet('slack', { ...asked, secret: 'another' }))).toBe('webhook_signature')
    expect(codeOf(() => greet('slack', { ...asked, atMs: asked.atMs + 600_000 }))).toBe('webhook_expired')
    expect(greet('slack', messages.slack)).toBeUndefined()
  })
  it('is GitHub’s ping, whatever fields the workflow wants', () => {
    const body = '{"zen":"Keep it logically awesome.","hook_id":1,"hook":{"type":"Repository"}}'
    const headers = { ...json, 'x-github-event': 'ping', 'x-hub-signature-256': `sha256=${mac(messages.github.secret, body, 'hex')}` }
    expect(greet('github', { ...messages.github, headers, body })).toMatchObject({ status: 200 })
    expect(greet('github', messages.github)).toBeUndefined()
  })
  it('of Standard Webhooks gets proof of the secret', () => {
    // The example of spec/extensions/endpoint-verification.md
    const headers = { 'webhook-challenge': '0njH7N3kV5eXPB+/eh+eoA2Ahvz2JgNp0iC/BLOl6yM=' }
    expect(delivery.contentTypes(configOf('standard'), headers)).toBeUndefined()
    expect(greet('standard', { ...messages.standard, headers })).toMatchObject({
      status: 204,
      headers: { 'webhook-challenge-response': 'v1,2WoO4Z1kjgoudcvk4PX/8LDD6FNJDEUHMtYqZpNx/FA=' },
    })
  })
})

it('takes the headers of Svix, which Clerk and Resend send, for those of Standard Webhooks', () => {
  const { headers } = messages.standard
  const renamed = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.replace('webhook-', 'svix-'), value]))
  expect(take('standard', { ...messages.standard, headers: renamed }).name).toBe(take('standard', messages.standard).name)
})

it('says that a secret which must be base64 is none', () => {
  expect(codeOf(() => take('standard', { ...messages.standard, secret: 'my own secret!' }))).toBe('webhook_secret')
})
