'use client'
import { useState } from 'react'
import { toProblem } from '@/app/_client/problem'
import { Button } from '@/app/_ui/controls/button'
import { toast } from '@/app/_ui/overlays/toast'
import type { FaultData } from '@/bricks/kit'
import type { DocumentHints } from '@/bricks/kit/definition/editor'
import { type GraphNode, INPUT_VALUES } from '@/engine/core'
import { startDryRun } from '../dry-run/lazy-run-dry'
import { UrlWidget } from '../inspector/widgets/text'
import type { WidgetProps } from '../inspector/widgets/widget'
import { Notice } from '../source/notice'
import { expectsText, mayChangeData } from '../source/request/fetch-response'
import { RequestFailure } from '../source/request/request-status'
import { openSession } from '../source/request/store-key'
import { useEditor, useEditorStore } from '../state/context'
import { DocumentFields } from './document-fields'
import { fetchFromBrick, requestKeyOf } from './fetched-responses'
import { responseTexts as texts } from './texts'
import { useResponse } from './use-response'

/** The URL of a source, with its response below. A request is sent only on Enter or with the button. */
export function RequestField({ hints, ...props }: WidgetProps & { hints: DocumentHints }) {
  const { node, onChangeSettings } = props
  const store = useEditorStore()
  const response = useResponse(node, hints)
  const isWired = useEditor(({ history }) => history.present.wires.some(({ to }) => to.node === node.id && to.port !== 'run'))
  const needsRun = isWired || node.config[INPUT_VALUES] !== undefined
  /** The request that was asked for, but not sent. */
  const [held, setHeld] = useState<string>()
  const isHeld = held === requestKeyOf(node)
  const url = node.config[hints.setting]
  const hasUrl = typeof url === 'string' && /^https?:\/\/./i.test(url.trim())
  const method = String(node.config.method)

  function send() {
    setHeld(undefined)
    const current = store.getState().history.present.nodes.find(({ id }) => id === node.id) ?? node
    if (needsRun) startDryRun(store, { kind: 'to', node: node.id })
    else void fetchFromBrick(store, current, settingsToSend(current, hints))
  }
  function submit() {
    if (!hasUrl || mayChangeData(node.config)) setHeld(requestKeyOf(node))
    else send()
  }
  function retryWith(settings: GraphNode['config']) {
    onChangeSettings?.(settings)
    if (mayChangeData(node.config)) setHeld(requestKeyOf({ ...node, config: { ...node.config, ...settings } }))
    else send()
  }
  const signIn = () => openSession().then(submit, (error: unknown) => toast.bad(toProblem(error).detail))

  const prompt = needsRun ? texts.needsRun : texts.prompt
  const button = (
    <Button className="shrink-0" busy={response.state === 'fetching'} onClick={submit}>
      {texts.fetch}
    </Button>
  )
  return (
    <>
      <UrlWidget {...props} request={{ help: response.state === 'none' ? prompt : undefined, button, onEnter: submit }} />
      <div className="mt-1 flex flex-col gap-2 pb-1 empty:hidden">
        {isHeld && !hasUrl && <Notice tone="info">{texts.noUrl}</Notice>}
        {isHeld && hasUrl && (
          <Notice
            tone="ask"
            actions={
              <Button size="sm" onClick={send}>
                {texts.send(method)}
              </Button>
            }
          >
            <p role="status">{texts.confirmSend(method)}</p>
          </Notice>
        )}
        {response.state === 'fetching' && (
          <p role="status" className="text-ink-3 text-xs">
            {texts.fetching}
          </p>
        )}
        {response.state === 'failed' && (
          <RequestFailure request={node.config} fault={withPageAdvice(response.fault, hints)} onRetry={retryWith} onSignIn={signIn} />
        )}
        {response.state === 'received' && (
          <DocumentFields title={texts.title} origin={response.origin} node={node.id} ports={hints} text={response.text} />
        )}
      </div>
    </>
  )
}

const settingsToSend = ({ config }: GraphNode, hints: DocumentHints): GraphNode['config'] =>
  hints.text !== undefined && expectsText(config) ? { ...config, expect: 'text' } : config

/** A URL that was copied from the browser’s address bar often gives a web page. */
function withPageAdvice(fault: FaultData, hints: DocumentHints): FaultData {
  // A trace has no facts of a fault, so this parses its message and the response that it quotes.
  const isPage = fault.code === 'not_json' && /<!doctype html|<html|web page|HTML/i.test(fault.message)
  if (!isPage || hints.text === undefined) return fault
  return { ...fault, message: texts.webPage.message, fixes: [{ title: texts.webPage.fix, settings: { expect: 'text' } }] }
}
