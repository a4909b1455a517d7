'use client'
import type { NewPass } from '../_schemas'
import { Button } from '../_ui/button'
import { CopyButton } from '../_ui/copy-button'
import { Field } from '../_ui/field'
import { formatUtc } from '../_ui/format'
import { QrCode } from '../_ui/qr-code'
import { TextInput } from '../_ui/text-input'
import { Window } from '../_ui/window'
import { teamTexts } from './texts'

const texts = teamTexts.made
const textOf = ({ path, secret }: NewPass) => (path === null ? secret : location.origin + path)

/** A new link or token, to copy. */
export function MadePass({ pass }: { pass: NewPass }) {
  return (
    <Field label={pass.path === null ? texts.token : texts.link} help={texts.once}>
      <div className="flex gap-2">
        <TextInput mono readOnly value={textOf(pass)} onFocus={(event) => event.target.select()} />
        <CopyButton text={textOf(pass)} variant="primary" size="md" label={texts.copy}>
          {texts.copy}
        </CopyButton>
      </div>
    </Field>
  )
}

/** The same in a window; a link that signs a member in also as a code for a phone. */
export function MadeWindow({ pass, onClose }: { pass: NewPass; onClose: () => void }) {
  const isLink = pass.kind === 'invitation'
  return (
    <Window
      title={isLink ? texts.for(pass.name) : pass.name}
      text={isLink ? texts.signsIn(formatUtc(pass.expiresMs ?? 0)) : undefined}
      onClose={onClose}
    >
      {isLink && pass.holder !== null && (
        <QrCode text={textOf(pass)} label={texts.code} className="size-44 shrink-0 self-center rounded-2" />
      )}
      <MadePass pass={pass} />
      <Button className="self-end" onClick={onClose}>
        {teamTexts.done}
      </Button>
    </Window>
  )
}
