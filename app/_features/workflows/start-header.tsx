'use client'
import { BookOpen, ListOrdered, Plus, TextCursorInput } from 'lucide-react'
import { useState } from 'react'
import { StartField } from '@/app/_editor/draft/start-field'
import { Button } from '@/app/_ui/controls/button'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { cx } from '@/app/_ui/cx'
import { workflowTexts as texts } from './texts'
import type { Creation } from './use-import'

/**
 * The home page’s title, with the ways to start a workflow. Without workflows they are the page’s subject. Otherwise they take one line,
 * and a phone shows the field on request. Both layouts have the same elements, so that the field keeps its text while the list loads.
 */
export function StartHeader({ creation, isWelcome }: { creation: Creation; isWelcome: boolean }) {
  const { busy, errorOffset, start, importFile, begin } = creation
  const [isFieldShown, setFieldShown] = useState(false)
  return (
    <header className={cx('flex gap-3', isWelcome ? 'flex-col items-center pt-2 pb-2 md:pt-10 md:pb-6' : 'items-start max-md:flex-wrap')}>
      <div className={isWelcome ? 'text-center md:mb-3' : 'mr-auto flex h-11 items-center'}>
        <h1 className={cx('font-strong text-xl leading-tight tracking-[-0.02em]', isWelcome && 'md:text-2xl')}>
          {isWelcome ? texts.welcome.title : texts.title}
        </h1>
        {isWelcome && <p className="mt-2 text-ink-2 text-md">{texts.welcome.text}</p>}
      </div>
      <div className={cx('w-full', isWelcome ? 'max-w-190' : ['max-md:order-last md:max-w-130', !isFieldShown && 'max-md:hidden'])}>
        <StartField isProminent={isWelcome} busy={busy} errorOffset={errorOffset} onStart={start} onFile={importFile} />
      </div>
      <div className={cx('flex items-center', isWelcome ? 'flex-wrap justify-center gap-x-1' : 'h-11 gap-2')}>
        {!isWelcome && (
          <IconButton
            variant="secondary"
            size="lg"
            className="md:hidden"
            label={texts.showField}
            aria-expanded={isFieldShown}
            icon={<TextCursorInput size={16} aria-hidden="true" />}
            onClick={() => setFieldShown(!isFieldShown)}
          />
        )}
        <Button
          variant={isWelcome ? 'ghost' : 'primary'}
          size={isWelcome ? 'md' : 'lg'}
          icon={<Plus size={15} aria-hidden="true" />}
          busy={busy}
          onClick={() => begin()}
        >
          {texts.new}
        </Button>
        {isWelcome && (
          <>
            <Button variant="ghost" icon={<ListOrdered size={15} aria-hidden="true" />} onClick={() => begin('steps')}>
              {texts.welcome.steps}
            </Button>
            <ButtonLink
              variant="ghost"
              href="/docs/getting-started"
              icon={<BookOpen size={15} aria-hidden="true" />}
              className="max-sm:hidden"
            >
              {texts.welcome.manual}
            </ButtonLink>
          </>
        )}
      </div>
    </header>
  )
}
