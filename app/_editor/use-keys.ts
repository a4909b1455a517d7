'use client'
import { type RefObject, useEffect } from 'react'
import { commandDisabledReason, commands, runCommand } from './commands'
import type { Command } from './commands/define-command'
import { pasteText } from './commands/edit'
import { commandFor } from './commands/keys'
import { useCommandContext } from './commands/use-run'
import { toCanvas } from './commands/view'
import { copyNodes, toText } from './edit/clipboard'
import { removeParts } from './edit/layout/move-parts'
import { describeSelection } from './edit/parts'
import { editorTexts } from './texts'

const TYPING = 'input:not([type=checkbox]):not([type=radio]):not([type=file]), textarea, [contenteditable]:not([contenteditable=false])'
/** Controls that use these keys themselves. */
const CONTROLS =
  'button, a[href], summary, [role=button], [role=tab], [role=slider], [role=option], [role=menuitem], [role=switch], [role=checkbox], [role=radio], [role=combobox]'
const CANVAS = '.react-flow'
const WINDOWS = '[role=dialog], [role=alertdialog], [role=menu], [role=listbox]'

/** An editor inside a dialog, and the commands that have a shortcut there. */
interface Scope {
  frame: RefObject<HTMLElement | null>
  commands: readonly Command[]
}

/** Whether an event belongs to another dialog, menu or editor. The focus can fall to the page behind a dialog when its element is removed. */
const isElsewhere = (target: Element, scope: Scope | undefined): boolean =>
  scope
    ? target.closest(WINDOWS) !== scope.frame.current
    : Boolean(target.closest(WINDOWS) ?? document.querySelector('[data-inner-editor]'))

/** Turns key presses and the browser’s copy, cut and paste into commands. */
export function useKeys(enabled: boolean, scope?: Scope): void {
  const context = useCommandContext()
  useEffect(() => {
    if (!enabled) return
    function handleKeyDown(event: KeyboardEvent) {
      const target = event.target instanceof Element ? event.target : document.body
      if (event.defaultPrevented || event.isComposing || isElsewhere(target, scope)) return
      const typing = target.matches(TYPING)
      const hasNoModifier = !event.ctrlKey && !event.metaKey && !event.altKey
      if (hasNoModifier && target.closest(CONTROLS) && (event.key === 'Enter' || event.key === ' ' || event.key.startsWith('Arrow'))) return
      const commandContext = context()
      const isDryRunning = commandContext.state.dry.run.state === 'running'
      if (hasNoModifier && event.key === 'Escape' && !isDryRunning && target !== document.body && !target.closest(CANVAS)) {
        event.preventDefault()
        return void runCommand(toCanvas, commandContext)
      }
      const isAvailable = (one: Command) => commandDisabledReason(one, commandContext) === undefined
      const command = commandFor(scope?.commands ?? commands, event, typing, isAvailable)
      if (!command) return
      const refusal = commandDisabledReason(command, commandContext)
      if (refusal === undefined) {
        runCommand(command, commandContext)
        // The command may have removed the focused element, by a delete or an undo.
        if (target.closest(CANVAS))
          requestAnimationFrame(() => document.activeElement === document.body && commandContext.state.canvas?.focusCanvas())
      } else if (!hasNoModifier || command.inFields) commandContext.state.announce(refusal)
      // Typing is stored in the graph, so the editor’s undo handles it, and the field’s native undo would conflict. An unavailable shortcut
      // must not fall through to the browser, which might go back a page or bookmark it.
      if (refusal === undefined || command.inFields || !hasNoModifier) event.preventDefault()
    }
    function isText(event: ClipboardEvent): boolean {
      const target = event.target instanceof Element ? event.target : document.body
      return target.matches(TYPING) || isElsewhere(target, scope)
    }
    function handleCopyOrCut(event: ClipboardEvent) {
      const commandContext = context()
      if (isText(event) || commandContext.selection.size === 0 || !event.clipboardData || String(getSelection()) !== '') return
      event.preventDefault()
      event.clipboardData.setData('text/plain', toText(copyNodes(commandContext.graph, commandContext.selection)))
      if (event.type === 'cut') {
        commandContext.state.announce(editorTexts.edit.said.cut(describeSelection(commandContext.graph, commandContext.selection)))
        commandContext.state.commit(removeParts(commandContext.graph, commandContext.selection))
      }
    }
    function paste(event: ClipboardEvent) {
      const text = event.clipboardData?.getData('text/plain') ?? ''
      if (isText(event) || text.trim() === '') return
      event.preventDefault()
      pasteText(context(), text)
    }
    /** A select opens on Enter regardless of modifiers, so shortcuts on it are handled in the capture phase. */
    function handleKeyDownOnSelect(event: KeyboardEvent) {
      const target = event.target instanceof Element ? event.target : document.body
      if (!(event.ctrlKey || event.metaKey) || !target.matches('button[role=combobox]')) return
      handleKeyDown(event)
      if (event.defaultPrevented) event.stopPropagation()
    }
    addEventListener('keydown', handleKeyDownOnSelect, true)
    addEventListener('keydown', handleKeyDown)
    document.addEventListener('copy', handleCopyOrCut)
    document.addEventListener('cut', handleCopyOrCut)
    document.addEventListener('paste', paste)
    return () => {
      removeEventListener('keydown', handleKeyDownOnSelect, true)
      removeEventListener('keydown', handleKeyDown)
      document.removeEventListener('copy', handleCopyOrCut)
      document.removeEventListener('cut', handleCopyOrCut)
      document.removeEventListener('paste', paste)
    }
  }, [enabled, context, scope])
}
