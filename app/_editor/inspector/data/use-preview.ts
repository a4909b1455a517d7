'use client'
import { useEffect, useState } from 'react'
import { type Brick, canonicalJson, type Json, parseLossless, type WorkflowFacts } from '@/bricks/kit'
import { type Fix, type GraphNode, isCustom, rewordFault, tryBrick } from '@/engine/core'
import { isWithin } from './preview-json'

/** The output of a brick for its last input and its current settings. */
export type Preview =
  | { state: 'none' }
  | { state: 'large' }
  | { state: 'running' }
  | { state: 'ok'; outputs: Record<string, Json>; reason: string | undefined }
  | { state: 'failed'; message: string; remedy: string; fixes: Fix[] | undefined }

const DEBOUNCE_MS = 250
const MAX_INPUT_CHARS = 400_000

/** Whether a brick is pure: it does no I/O and has no state. */
export const isPure = (brick: Brick): boolean =>
  (brick.kind === 'transform' || brick.kind === 'flow') &&
  !brick.stateful &&
  brick.loop === undefined &&
  brick.state?.reads === undefined &&
  brick.needs.every((need: string) => need === 'script')

/** Runs a pure brick in the browser a moment after its settings or inputs change. */
export function usePreview(
  node: GraphNode,
  brick: Brick | undefined,
  inputs: Readonly<Record<string, unknown>>,
  types: Readonly<Record<string, string>>,
  workflow: WorkflowFacts | undefined,
): Preview {
  const [preview, setPreview] = useState<Preview>({ state: 'none' })
  const subject = brick && !isCustom(node) && isPure(brick) && Object.keys(inputs).length > 0 ? brick : undefined
  const { id, config } = node
  useEffect(() => {
    if (!subject) return setPreview({ state: 'none' })
    if (!isWithin(inputs, MAX_INPUT_CHARS)) return setPreview({ state: 'large' })
    let cancelled = false
    const timer = setTimeout(async () => {
      setPreview((before) => (before.state === 'none' ? { state: 'running' } : before))
      const inputValues = Object.fromEntries(
        Object.entries(inputs).map(([port, value]): [string, Json] => [
          port,
          // Numbers in JSON inputs are parsed losslessly, as a worker would parse them.
          types[port] === 'json' || types[port] === undefined ? parseLossless(JSON.stringify(value)) : JSON.parse(JSON.stringify(value)),
        ]),
      )
      const http = { request: () => Promise.reject(new Error('A preview cannot send requests.')) }
      const inputTypes = Object.fromEntries(Object.entries(types).filter(([port]) => Object.hasOwn(inputValues, port)))
      const outcome = await tryBrick({ brick: subject, config, inputs: inputValues, types: inputTypes, nowMs: Date.now(), http, workflow })
      if (cancelled) return
      setPreview(
        outcome.ok
          ? { state: 'ok', outputs: JSON.parse(canonicalJson(outcome.outputs)), reason: outcome.reason }
          : {
              state: 'failed',
              message: rewordFault(outcome.fault.message),
              remedy: outcome.fault.remedy,
              fixes: outcome.fault.fixes?.map((fix) => ({ kind: 'set-settings', node: id, ...fix })),
            },
      )
    }, DEBOUNCE_MS)
    return () => {
      cancelled = true
      clearTimeout(timer)
    }
  }, [subject, id, config, inputs, types, workflow])
  return preview
}
