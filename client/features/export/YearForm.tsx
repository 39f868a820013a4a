import { useState } from 'react'
import { MAX_YEAR, MIN_YEAR } from '../../../shared/export/formats.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planYear } from '../../lib/planYear.ts'

export function YearForm({ onSubmit }: { onSubmit: (year: number) => void }) {
  const words = useMessages(exportWords)
  const [year, setYear] = useState(() => String(planYear(new Date())))
  return (
    <form
      className="export-result"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(Number(year))
      }}
    >
      <label className="field">
        {words.year}
        <input
          autoFocus
          required
          type="number"
          min={MIN_YEAR}
          max={MAX_YEAR}
          value={year}
          onChange={(event) => setYear(event.target.value)}
        />
      </label>
      <button type="submit" className="primary">
        {words.exportCalendar}
      </button>
    </form>
  )
}
