'use client'
import { CircleAlert, CircleCheck, Info, Loader, TriangleAlert } from 'lucide-react'
import { useTheme } from 'next-themes'
import { useEffect } from 'react'
import { Toaster as Sonner, toast as sonner } from 'sonner'
import { onToastsMounted } from './toast'

/** The toast container, with the live region that announces toasts to screen readers. */
export function Toasts() {
  const { resolvedTheme } = useTheme()
  useEffect(() => onToastsMounted(sonner), [])
  return (
    <Sonner
      theme={resolvedTheme === 'dark' ? 'dark' : 'light'}
      position="bottom-right"
      gap={8}
      offset={{ right: 'var(--toast-right, 12px)', bottom: 'var(--toast-bottom, 12px)' }}
      mobileOffset={12}
      icons={{
        success: <CircleCheck size={16} className="text-ok" />,
        error: <CircleAlert size={16} className="text-bad" />,
        warning: <TriangleAlert size={16} className="text-warn" />,
        info: <Info size={16} className="text-ink-3" />,
        loading: <Loader size={16} className="text-accent" />,
      }}
      toastOptions={{
        unstyled: true,
        classNames: {
          toast: 'flex w-full items-start gap-2.5 rounded-3 border border-line bg-raised p-3 font-sans text-ink text-sm shadow-2',
          icon: 'mt-0.5 shrink-0',
          content: 'min-w-0 flex-1',
          title: 'font-medium',
          description: 'mt-0.5 text-ink-2 text-xs',
          actionButton: 'shrink-0 rounded-2 px-2 py-0.5 font-medium text-accent text-xs hover:bg-hover',
        },
      }}
    />
  )
}
