import type { Editor } from '@tiptap/core'
import { type Ref, useMemo, useState } from 'react'
import type { FieldName } from '#shared/plan/fields.ts'
import { langOf } from '#shared/plan/lang.ts'
import { Every, type Plan } from '#shared/plan/plan.ts'
import { namesIn, parseField } from '#shared/reading/reader/fields/values.ts'
import { type Entry, FIELDS_OF, sentenceOf } from '#shared/reading/reader/fields/writeFields.ts'
import { currencyOf } from '#shared/reading/reader/phrases/amounts.ts'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'
import { monthOrder } from '../../editor/readings/term.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { PopoverClose } from '../../ui/Popover.tsx'
import { useMemberNames } from '../../ui/useNames.ts'
import { readingsOfBlock, readUncorrected } from './automatic.ts'
import { FieldRow, type Offer } from './FieldRow.tsx'
import { fixKeys, formatField, requestedField, shownWords, tidy } from './fieldWords.ts'
import { fixWords } from './messages.ts'
import { type Changes, entryFor, saveFields } from './saveFields.ts'

const MAX_PEOPLE = 8

/** The people to offer. While a name is being typed, those that contain it, and a click completes it. */
function peopleOffers(people: readonly string[], typed: string, list: (names: string[]) => string): Offer[] {
  const names = namesIn(typed)
  const last = names.at(-1) ?? ''
  const matches = people.filter((name) => last !== '' && name.toLowerCase().includes(last.toLowerCase()))
  const isPartial = matches.length > 0 && !people.includes(last)
  const kept = isPartial ? names.slice(0, -1) : names
  return (isPartial ? matches : people).slice(0, MAX_PEOPLE).map((label) => {
    const isChosen = kept.includes(label)
    return {
      label,
      isChosen,
      words: list(isChosen ? kept.filter((name) => name !== label) : [...kept, label]),
    }
  })
}

function monthOffers(
  order: readonly number[],
  typed: string,
  lang: Plan['lang'],
  name: (month: number) => string,
): Offer[] {
  const chosen = parseField('monthlyItem', 'due', typed)?.months ?? []
  return order.map((month) => ({
    label: name(month),
    isChosen: chosen.includes(month),
    words: formatField(
      'due',
      { months: order.filter((one) => chosen.includes(one) !== (one === month)) },
      lang,
    ),
  }))
}

/** Fields are written in the sentence's language, and in the plan's script. */
function langFor(sentence: string, { lang }: Plan): Plan['lang'] {
  const own = /\p{L}/u.test(sentence) ? langOf([sentence]) : lang
  return own === 'en' && /\p{Script=Han}/u.test(sentence) ? lang : own === 'en' || lang === 'en' ? own : lang
}

type FieldsFormProps = {
  ref: Ref<HTMLFormElement>
  editor: Editor
  request: FixRequest
  entry: Entry
  typed: TypedPlanState
  journal: Journal
  /** Whether it opens with 读错了 checked; null where only words can be changed. */
  startsMisread: boolean | null
  onSaved: () => void
}

/** The fields of a goal or an item. Each holds the words that the text has for it, or will have. */
export function FieldsForm({
  ref,
  editor,
  request,
  entry,
  typed,
  journal,
  startsMisread,
  onSaved,
}: FieldsFormProps) {
  const words = useMessages(fixWords)
  const common = useMessages(commonWords)
  const { month: monthName } = useMessages(readingWords)
  const members = useMemberNames(journal, true)
  const [changes, setChanges] = useState<Changes>({})
  const [isMisread, setMisread] = useState(startsMisread === true)
  const [error, setError] = useState<{ name: keyof Changes; text: string } | null>(null)
  const { plan } = typed
  const { kind, index } = entry
  const sentence = sentenceOf(entry.text)
  /** The sentence that the user's own version started from. */
  const [seen, setSeen] = useState(sentence)
  const lang = langFor(changes.what ?? sentence, plan)
  const own = fixWords[lang]
  const readings = [...plan.goals, ...plan.monthly]
  const fields = useMemo(() => {
    const pick = (found: ReturnType<typeof readingsOfBlock> | undefined) =>
      kind === 'goal' ? found?.goals[index] : found?.item
    const reading = pick(readingsOfBlock(typed.plan, request.block))
    const automatic = pick(readUncorrected(typed.front, typed.blocks).get(request.block))
    return FIELDS_OF[kind].map((name) => ({
      name,
      shown: reading
        ? shownWords(entry, name, reading, lang)
        : formatField(name, { months: [...entry.months] }, lang),
      automatic:
        fixKeys(kind, name).some((key) => reading?.fixed.includes(key)) && automatic
          ? shownWords(entry, name, automatic, lang)
          : null,
    }))
  }, [entry, kind, index, typed, request, lang])

  const change = (name: keyof Changes, value: string): void => {
    if (name === 'what' && changes.what === undefined) setSeen(sentence)
    setChanges({ ...changes, [name]: value })
    setError(null)
  }
  const isLocked = (name: keyof Changes): boolean =>
    isMisread && (name === 'what' || (name === 'budget' && kind === 'goal'))
  const save = (form: HTMLFormElement): void => {
    const refuse = (name: keyof Changes, text: string): void => {
      setError({ name, text })
      form
        .querySelector<HTMLElement>(`[data-fix=${name === 'what' ? name : requestedField(kind, name)}]`)
        ?.focus()
    }
    // An English plan that names no currency yet is asked for one.
    const currency = lang === 'en' && !readings.some(({ amount }) => amount) ? null : currencyOf(typed.blocks)
    const unit = readingsOfBlock(plan, request.block).goals[index]?.unit ?? null
    const tidied: Changes = {}
    for (const { name } of fields)
      if (changes[name] !== undefined && !isLocked(name))
        tidied[name] = tidy(kind, name, changes[name], lang, name === 'target' ? unit : currency)
    if (changes.what !== undefined && !isMisread) tidied.what = changes.what.trim()
    if ((tidied.what ?? sentence) === '') return refuse('what', words.needsWhat)
    // The form lags behind a colleague's typing.
    const current = sentenceOf(entryFor(editor, request)?.text ?? seen)
    if (tidied.what !== undefined && seen !== current) {
      setSeen(current)
      return refuse('what', words.changedMeanwhile(current))
    }
    const failed = saveFields(editor, request, tidied, { lang, isMisread })
    if (failed === null) return onSaved()
    const isUnderstood = !tidied[failed] || parseField(kind, failed, tidied[failed]) !== null
    refuse(
      failed,
      isUnderstood ? words.editText : words.notUnderstood(own.examples[requestedField(kind, failed)]),
    )
  }

  const order = monthOrder(plan)
  const people = [...new Set([...members, ...readings.flatMap(({ owners }) => owners)])]
  const extras = (name: FieldName, value: string): { choices?: string[]; offers?: Offer[] } => {
    if (name === 'owners') return { offers: peopleOffers(people, value, readingWords[lang].list) }
    if (name === 'frequency') return { choices: Every.options.map((every) => own.every[every]) }
    if (name !== 'due') return {}
    if (kind === 'goal') return { choices: [...order.map(own.endOf), readingWords[lang].span('year-end')] }
    return {
      offers: monthOffers(order, value, lang, (month) =>
        words === fixWords.en ? monthName(month).slice(0, 3) : monthName(month),
      ),
    }
  }
  const errorOf = (name: keyof Changes): string | null => (error?.name === name ? error.text : null)
  return (
    <form
      ref={ref}
      className="stack compact fix-form"
      data-changed={Object.keys(changes).length > 0}
      onSubmit={(event) => {
        event.preventDefault()
        save(event.currentTarget)
      }}
    >
      <FieldRow
        name="what"
        label={words.what}
        value={changes.what ?? sentence}
        example={own.whatExamples[kind]}
        error={errorOf('what')}
        // A one-line field would drop a line break.
        disabled={isLocked('what') || sentence.includes('\n')}
        onChange={(value) => change('what', value)}
      />
      {fields.map(({ name, shown, automatic }) => {
        const [field, value] = [requestedField(kind, name), changes[name] ?? shown]
        const onWrite = (): void => {
          change(name, value)
          setMisread(false)
        }
        return (
          <FieldRow
            key={name}
            name={field}
            label={words[field]}
            value={value}
            example={field === 'pending' ? own.undecided : own.examples[field]}
            error={errorOf(name)}
            disabled={isLocked(name)}
            correction={automatic === null || name in changes ? undefined : { automatic, onWrite }}
            onChange={(next) => change(name, next)}
            {...extras(name, value)}
          />
        )
      })}
      {startsMisread !== null && sentence !== '' && (
        <Checkbox label={words.misread} checked={isMisread} onChange={setMisread} />
      )}
      <div className="dialog-footer fix-actions">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button type="submit" variant="primary" small>
          {common.save}
        </Button>
      </div>
    </form>
  )
}
