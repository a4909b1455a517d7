'use client'
import { useEffect, useRef, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import { namesSecret, secretReference } from '@/bricks/kit'
import { keysInUrl } from '@/bricks/kit/http/plaintext-key'
import { sourceTexts } from '../texts'
import { type Fetched, fetchResponse, type SourceRequest } from './fetch-response'
import { openSession, type StoredKey, storeKey } from './store-key'

/** The fields of the request form. `key` is a key as typed, or a reference to a secret. */
export interface RequestFields {
  url: string
  key: string
  auth: string
  authName: string
}

const texts = sourceTexts.request
const textIn = (value: unknown): string => (typeof value === 'string' ? value : '')

function fieldsOf({ url, auth = 'none', authName, authValue }: SourceRequest): RequestFields {
  const hasKey = auth !== 'none'
  return { url: textIn(url), key: hasKey ? textIn(authValue) : '', auth: hasKey ? textIn(auth) : 'bearer', authName: textIn(authName) }
}

/** Returns the position of a plain-text key in a URL. */
export function findKeyInUrl(url: string): { from: number; to: number } | undefined {
  const fix = keysInUrl(url, 'url')[0]?.fix
  return fix && 'secret' in fix ? fix.secret : undefined
}

function check({ url, key, auth, authName }: RequestFields): Partial<RequestFields> | undefined {
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url)) return { url: texts.badUrl }
  return key !== '' && (auth === 'header' || auth === 'query') && authName === '' ? { authName: texts.nameMissing } : undefined
}

/** Returns the settings that still apply at a URL. Headers and a body may hold a key, and never go to another origin. */
function settingsFor(url: string, request: SourceRequest): SourceRequest {
  const earlier = textIn(request.url)
  if (earlier === url) return request
  // What was accepted for one URL, such as a partial list, does not apply to another.
  const { errorBody: _errorBody, partialList: _partialList, ...others } = request
  if (!URL.canParse(earlier) || new URL(earlier).origin === new URL(url).origin) return others
  return Object.fromEntries(Object.entries(request).filter(([name]) => name === 'timeoutMs' || name === 'retries'))
}

/** Holds the request form and its response. A request that has a URL is sent at once, unless its `response` is already known. */
export function useSourceRequest(initial: SourceRequest, response?: string, fetchVersion?: number) {
  const [fields, setFields] = useState(() => fieldsOf(initial))
  const [first] = useState(() => ({ request: initial, sendsAtOnce: response === undefined && !check(fields) }))
  const [fetched, setFetched] = useState<Fetched | undefined>(
    response === undefined ? undefined : { request: initial, ok: true, text: response },
  )
  const [busy, setBusy] = useState(first.sendsAtOnce)
  const [isEdited, setEdited] = useState(false)
  const [errors, setErrors] = useState<Partial<RequestFields>>()
  const [stored, setStored] = useState<StoredKey>()
  const [keyProblem, setKeyProblem] = useState<Problem>()
  const running = useRef<AbortController>(undefined)

  async function send(prepare: () => Promise<SourceRequest>) {
    running.current?.abort()
    running.current = new AbortController()
    const { signal } = running.current
    setBusy(true)
    setKeyProblem(undefined)
    try {
      const result = await fetchResponse(await prepare(), signal, fetchVersion)
      if (!signal.aborted) setFetched(result)
    } catch (error) {
      setKeyProblem(toProblem(error))
      setEdited(true)
    }
    if (!signal.aborted) setBusy(false)
  }

  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first request is sent by itself.
  useEffect(() => {
    if (first.sendsAtOnce) void send(async () => first.request)
    return () => running.current?.abort()
  }, [first])

  /** Stores the plain-text keys of the form as secrets, and returns the form with their references. */
  async function sealKeys(form: RequestFields): Promise<RequestFields> {
    const inUrl = findKeyInUrl(form.url)
    if (!inUrl && (form.key === '' || namesSecret(form.key))) return form
    const value = inUrl
      ? (new URLSearchParams(`key=${form.url.slice(inUrl.from, inUrl.to).replaceAll('+', '%2B')}`).get('key') ?? '')
      : form.key.replace(form.auth === 'bearer' ? /^Bearer\s+/i : '', '')
    const isInUse = stored && (inUrl ? form.url + form.key : form.url).includes(secretReference(stored.name))
    const key = await storeKey(value, form.url, isInUse || inUrl ? undefined : stored)
    setStored(key)
    const reference = secretReference(key.name)
    if (!inUrl) return { ...form, key: reference }
    return sealKeys({ ...form, url: form.url.slice(0, inUrl.from) + reference + form.url.slice(inUrl.to) })
  }

  /** Sends the request of the form, with more `settings` of HTTP fetch, or to another URL. */
  function load({ url: given = fields.url, ...settings }: SourceRequest = {}) {
    const form = { ...fields, url: textIn(given).trim(), key: fields.key.trim(), authName: fields.authName.trim() }
    const found = check(form)
    setErrors(found)
    if (found) return
    setEdited(false)
    void send(async () => {
      const sealed = await sealKeys(form)
      setFields(sealed)
      const { url, key, auth, authName } = sealed
      const {
        auth: _auth,
        authName: _name,
        authValue: _value,
        ...others
      } = fetched?.request.url === url ? fetched.request : settingsFor(url, first.request)
      const hasAuth = key !== '' || (auth === 'basic' && authName !== '')
      return { ...others, url, ...(hasAuth && { auth, authValue: key, ...(auth !== 'bearer' && { authName }) }), ...settings }
    })
  }

  return {
    fields,
    errors,
    fetched,
    busy,
    stored,
    keyProblem,
    /** Whether the form differs from the request that gave the response. */
    isEdited,
    load,
    signInAndLoad: () => void send(() => openSession().then(() => fetched?.request ?? first.request)),
    change(part: Partial<RequestFields>) {
      setFields((before) => ({ ...before, ...part }))
      setErrors(undefined)
      setEdited(true)
    },
  }
}

export type SourceRequestState = ReturnType<typeof useSourceRequest>
