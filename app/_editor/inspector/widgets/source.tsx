'use client'
import { MousePointerClick } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { editorTexts } from '../../texts'
import { WidgetFrame } from './frame'
import type { WidgetProps } from './widget'

const ConfirmedSentences = lazyComponent(() => import('../../source/confirmed-sentences').then((module) => module.ConfirmedSentences))

const texts = editorTexts.inspector.source

/** Shows what was confirmed about a source, or offers to confirm it. */
export function SourceWidget(props: WidgetProps) {
  const { value, onChange, onConfirmSource } = props
  const isList = props.field.name === 'confirmedList'
  const { rounds = 'none' } = props.node.config
  if (value === undefined)
    return (
      <WidgetFrame props={{ ...props, action: undefined }} help={isList ? undefined : texts.unconfirmed} group>
        <ConfirmOffer onOpen={onConfirmSource} text={isList ? texts.listOffer : texts.offer} />
      </WidgetFrame>
    )
  return (
    <WidgetFrame props={{ ...props, action: undefined }} group>
      <div className="rounded-2 border border-line bg-field px-2.5 py-2">
        <ConfirmedSentences setting={value} isInRounds={rounds !== 'none'} />
        <div className="mt-2 flex flex-wrap gap-1.5">
          {onConfirmSource && <OpenButton onOpen={onConfirmSource} label={texts.change} variant="secondary" />}
          <Button size="sm" variant="ghost" onClick={() => onChange(undefined)}>
            {texts.remove}
          </Button>
        </div>
      </div>
    </WidgetFrame>
  )
}

/** Offers to confirm a reader’s source. */
function ConfirmOffer({ onOpen, text }: { onOpen: (() => void) | undefined; text: string }) {
  if (!onOpen) return null
  return (
    <div className="mb-1 rounded-2 bg-accent-soft px-2.5 py-2">
      <p className="mb-2 text-xs">{text}</p>
      <OpenButton onOpen={onOpen} label={texts.confirm} variant="primary" />
    </div>
  )
}

function OpenButton({ onOpen, label, variant }: { onOpen: () => void; label: string; variant: 'primary' | 'secondary' }) {
  return (
    <Button
      size="sm"
      variant={variant}
      aria-haspopup="dialog"
      icon={<MousePointerClick size={13} aria-hidden="true" />}
      onClick={() => onOpen()}
    >
      {label}
    </Button>
  )
}
