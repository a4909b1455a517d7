'use client'
import { type ReactNode, useState } from 'react'
import { callApi, routes } from '../_client/api'
import type { NewPass, Role } from '../_schemas'
import { Button } from '../_ui/button'
import { Checkbox } from '../_ui/checkbox'
import { Field } from '../_ui/field'
import { Select } from '../_ui/select'
import { TextInput } from '../_ui/text-input'
import { uiTexts } from '../_ui/texts'
import { Window } from '../_ui/window'
import { DaysSelect, roleOptions } from './choices'
import { MadeWindow } from './made-pass'
import { teamTexts as texts } from './texts'
import { useChange } from './use-change'

interface Closable {
  onClose: () => void
}

/** Asks whom to invite as what, then shows the link. */
export function InviteWindow({ onClose }: Closable) {
  const [role, setRole] = useState<Role>('editor')
  const { inviteTitle, inviteText, makeLink } = texts.members
  const make = (name: string) => callApi(routes.invite, { body: { name, role } })
  return (
    <PassWindow title={inviteTitle} text={inviteText} action={makeLink} make={make} onClose={onClose}>
      <Field label={texts.role} help={texts.roles[role]}>
        <Select value={role} options={roleOptions} onValueChange={setRole} />
      </Field>
    </PassWindow>
  )
}

/** Asks what an API token is for, then shows it. */
export function TokenWindow({ onClose }: Closable) {
  const [days, setDays] = useState<number | null>(90)
  const [readOnly, setReadOnly] = useState(false)
  const { tokenTitle, tokenText, makeToken } = texts.account
  const make = (name: string) => callApi(routes.makeToken, { body: { name, days, readOnly } })
  return (
    <PassWindow title={tokenTitle} text={tokenText} action={makeToken} make={make} onClose={onClose}>
      <Field label={texts.lasts}>
        <DaysSelect days={days} onChange={setDays} />
      </Field>
      <Checkbox checked={readOnly} onCheckedChange={setReadOnly} label={texts.account.readOnly} />
    </PassWindow>
  )
}

interface PassForm extends Closable {
  title: string
  text: string
  action: string
  make: (name: string) => Promise<NewPass>
  children: ReactNode
}

function PassWindow({ title, text, action, make, onClose, children }: PassForm) {
  const [name, setName] = useState('')
  const [made, setMade] = useState<NewPass>()
  const { busy, problem, change } = useChange({ inPlace: true })
  if (made) return <MadeWindow pass={made} onClose={onClose} />
  return (
    <Window title={title} text={text} onClose={onClose}>
      <form
        className="flex flex-col gap-1"
        onSubmit={(event) => {
          event.preventDefault()
          change(() => make(name).then(setMade))
        }}
      >
        <Field label={texts.name} error={problem && `${problem.detail} ${problem.remedy}`}>
          <TextInput autoFocus maxLength={80} value={name} onChange={(event) => setName(event.target.value)} />
        </Field>
        {children}
        <div className="mt-3 flex justify-end gap-2">
          <Button variant="ghost" onClick={onClose}>
            {uiTexts.cancel}
          </Button>
          <Button type="submit" variant="primary" busy={busy} disabled={name.trim() === ''}>
            {action}
          </Button>
        </div>
      </form>
    </Window>
  )
}
