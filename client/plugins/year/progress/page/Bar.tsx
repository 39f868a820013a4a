/** Hidden from screen readers, because the same figures always stand beside it in words. */
export function Bar({ share, tone }: { share: number; tone: string }) {
  return (
    <span className="progress-bar" data-progress={tone} aria-hidden>
      <span style={{ width: `${Math.min(1, share || 0) * 100}%` }} />
    </span>
  )
}
