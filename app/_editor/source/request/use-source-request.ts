'use client'
import { useEffect, useRef, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import { restoreKept, useAnswerKey, useKeep } from '@/app/_client/reload/use-kept-state'
import { type Fetched, fetchResponse, mayChangeData, type SourceRequest } from './fetch-response'
import { checkFields, fieldsOf, type RequestFields, settingsOf, withoutFields, withUrl } from './request-fields'
import { findKeyInUrl, openSession, type StoredKey, storeKeys } from './store-key'

/** Returns the settings that still apply at a URL. Headers and a body may hold a key, and never go to another origin. */
function settingsFor(url: string, request: SourceRequest): SourceRequest {
  const earlier = String(request.url)
  if (earlier === url) return request
  // What was accepted for one URL, such as a partial list, does not apply to another.
  const { errorBody: _errorBody, partialList: _partialList, ...others } = request
  if (!URL.canParse(earlier) || new URL(earlier).origin === new URL(url).origin) return others
  return Object.fromEntries(Object.entries(request).filter(([name]) => name === 'timeoutMs' || name === 'retries'))
}

/** What a reload keeps of the form. It has no key that is still in plain text. */
interface KeptRequest {
  url?: string | undefined
  /** The request that the user has sent, which is sent again. */
  sent?: SourceRequest | undefined
}

/** Holds the request form and its response. A request that has a URL is sent at once, unless its `response` is known or it may change data. */
export function useSourceRequest(given: SourceRequest, response?: string) {
  const answerKey = useAnswerKey('request')
  const [kept] = useState(() => restoreKept<KeptRequest>(answerKey))
  const initial = kept?.sent ?? given
  const [fields, setFields] = useState<RequestFields>(() => ({
    ...fieldsOf((initial.auth ?? 'none') === 'none' ? { ...initial, auth: 'bearer', authValue: '' } : initial),
    ...(kept?.url !== undefined && { url: kept.url }),
  }))
  const wasUnsent = kept !== undefined && kept.sent === undefined
  const [first] = useState(() => ({
    request: initial,
    sendsAtOnce: response === undefined && !wasUnsent && !checkFields(fields) && !mayChangeData(initial),
  }))
  const [fetched, setFetched] = useState<Fetched | undefined>(
    response === undefined ? undefined : { request: initial, ok: true, text: response },
  )
  const [busy, setBusy] = useState(first.sendsAtOnce)
  const [isEdited, setEdited] = useState(false)
  const [errors, setErrors] = useState<RequestFields>()
  const [stored, setStored] = useState<StoredKey[]>([])
  const [keyProblem, setKeyProblem] = useState<Problem>()
  const running = useRef<AbortController>(undefined)
  const lastSent = fetched?.request ?? (first.sendsAtOnce ? first.request : undefined)
  const isShownRequest = !isEdited && lastSent?.url === fields.url?.trim()
  useKeep(answerKey, {
    url: findKeyInUrl(fields.url ?? '') ? undefined : fields.url,
    sent: isShownRequest ? lastSent : undefined,
  } satisfies KeptRequest)

  async function send(prepare: () => Promise<SourceRequest>) {
    running.current?.abort()
    running.current = new AbortController()
    const { signal } = running.current
    setBusy(true)
    setKeyProblem(undefined)
    try {
      const result = await fetchResponse(await prepare(), signal)
      if (signal.aborted) return
      setFetched(result)
      if (result.request.clientAuth === 'body') setFields((before) => ({ ...before, clientAuth: 'body' }))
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

  /** Sends the request of the form, with more `settings` of HTTP fetch, or to another URL. */
  function load(settings: SourceRequest = {}) {
    const form = { ...fields, ...fieldsOf(settings) }
    const found = checkFields(form)
    setErrors(found)
    if (found) return
    setEdited(false)
    void send(async () => {
      const sealed = await storeKeys(form, stored, (key) => setStored((keys) => [...keys.filter(({ name }) => name !== key.name), key]))
      setFields(sealed)
      const { url = '' } = sealed
      const others = fetched?.request.url === url ? fetched.request : settingsFor(url, first.request)
      return { ...withoutFields({ ...others, ...settings }), ...settingsOf(sealed) }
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
    change(part: RequestFields) {
      setFields((before) => ({ ...(part.url ? withUrl(before, part.url, fetched?.request ?? first.request) : before), ...part }))
      setErrors(undefined)
      setEdited(true)
    },
  }
}

export type SourceRequestState = ReturnType<typeof useSourceRequest>
