import { type ComponentProps, useRef } from 'react'
import { Button, type ButtonProps } from './Button.tsx'

type Props = ButtonProps &
  Pick<ComponentProps<'input'>, 'accept' | 'multiple'> & { onFiles: (files: File[]) => void }

/** Opens the browser's file picker. With `aria-disabled` it does not, and keeps the focus. */
export function FileButton({ accept, multiple, onFiles, ...button }: Props) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button {...button} onClick={() => button['aria-disabled'] || input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        {...{ accept, multiple }}
        onChange={({ target }) => {
          onFiles([...(target.files ?? [])])
          // Lets the same file be chosen again.
          target.value = ''
        }}
      />
    </>
  )
}
