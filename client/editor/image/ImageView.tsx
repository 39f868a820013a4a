import { NodeSelection } from '@tiptap/pm/state'
import {
  NodeViewWrapper,
  type ReactNodeViewProps,
  ReactNodeViewRenderer,
  useEditorState,
} from '@tiptap/react'
import { AlignCenter, AlignLeft, AlignRight, Trash2 } from 'lucide-react'
import { type CSSProperties, useState } from 'react'
import { ImageAttrs, maxImageSize, MIN_IMAGE_SIZE, printedSize } from '#shared/plan/blocks/image.ts'
import { StoredImage } from '../../ui/files/StoredImage.tsx'
import { alignWords } from '../messages/align.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import './image.css'

const ALIGN_ICONS = [
  ['left', AlignLeft],
  ['center', AlignCenter],
  ['right', AlignRight],
] as const
const MAX_ALT_LENGTH = 500

function ImageTools({ editor, image }: Pick<ReactNodeViewProps, 'editor'> & { image: ImageAttrs }) {
  const words = useMessages(fileWords)
  const align = useMessages(alignWords)
  // The node's attributes reach React late, which would break typing with an input method.
  const [typedAlt, setTypedAlt] = useState<string | null>(null)
  const isActive = useEditorState({
    editor,
    selector: ({ editor: now }) => now.isEditable && now.state.selection instanceof NodeSelection,
  })
  if (!isActive) return null
  const set = (name: keyof ImageAttrs, value: string | number): void => {
    const { tr, selection } = editor.state
    if (editor.isEditable) editor.view.dispatch(tr.setNodeAttribute(selection.from, name, value))
  }
  return (
    <div className="image-tools" role="group" aria-label={words.image}>
      <label>
        {words.size}
        <input
          type="range"
          min={MIN_IMAGE_SIZE}
          max={maxImageSize(image)}
          value={image.size}
          onChange={({ target }) => set('size', target.valueAsNumber)}
        />
      </label>
      {ALIGN_ICONS.map(([value, Icon]) => (
        <button
          key={value}
          type="button"
          title={align[value]}
          aria-label={align[value]}
          aria-pressed={(image.textAlign ?? 'center') === value}
          onClick={() => set('textAlign', value)}
        >
          <Icon size={18} aria-hidden />
        </button>
      ))}
      <input
        type="text"
        aria-label={words.alt}
        placeholder={words.alt}
        maxLength={MAX_ALT_LENGTH}
        value={typedAlt ?? image.alt}
        onBlur={() => setTypedAlt(null)}
        onChange={({ target }) => {
          setTypedAlt(target.value)
          set('alt', target.value)
        }}
      />
      <button
        type="button"
        title={words.remove}
        aria-label={words.remove}
        onClick={() => editor.isEditable && editor.chain().focus().deleteSelection().run()}
      >
        <Trash2 size={18} aria-hidden />
      </button>
    </div>
  )
}

function ImageView({ editor, node, selected }: ReactNodeViewProps) {
  const image = ImageAttrs.safeParse(node.attrs).data
  if (image === undefined) return <NodeViewWrapper />
  const widths = {
    '--image-size': `${Math.min(image.size, maxImageSize(image))}%`,
    '--image-width': `${printedSize(image).width}px`,
  }
  return (
    <NodeViewWrapper className="image-block" data-selected={selected} data-side={image.textAlign ?? 'center'}>
      {selected && <ImageTools editor={editor} image={image} />}
      <div className="image-frame" style={widths as CSSProperties}>
        <StoredImage files={editor.storage.image.files} image={image} />
      </div>
    </NodeViewWrapper>
  )
}

export const imageView = ReactNodeViewRenderer(ImageView, {
  attrs: ({ node }) => ({ 'data-id': String(node.attrs['id']) }),
  stopEvent: ({ event: { target } }) => target instanceof Element && target.closest('.image-tools') !== null,
})
