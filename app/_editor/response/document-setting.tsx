'use client'
import type { DocumentHints } from '@/bricks/kit/definition/editor'
import { WidgetField } from '../inspector/widgets'
import { shownValue, textOf, type WidgetProps } from '../inspector/widgets/widget'
import { useEditor } from '../state/context'
import { DocumentFields } from './document-fields'
import { RequestField } from './request-field'
import { responseTexts as texts } from './texts'

/** The setting from which a source gets its document, with that document’s fields below it. */
export function DocumentSetting({ hints, ...props }: WidgetProps & { hints: DocumentHints }) {
  return hints.origin === 'request' ? <RequestField {...props} hints={hints} /> : <SampleField {...props} hints={hints} />
}

function SampleField({ hints, ...props }: WidgetProps & { hints: DocumentHints }) {
  const sample = textOf(shownValue(props))
  // A payload with declared fields has an output for each of them already.
  const isDocument = useEditor((state) => state.compiled.views[props.node.id]?.outputs[hints.json] === 'json')
  const isJson = isDocument && /^\s*[[{]/.test(sample) && props.warning === undefined && props.error === undefined
  return (
    <>
      <WidgetField {...props} />
      {isJson && <DocumentFields title={texts.sample} node={props.node.id} ports={hints} text={sample} />}
    </>
  )
}
