/** The worker job that checks a plan. */
import type { Plan } from '#shared/plan/plan.ts'
import { checkDoc, type CheckFacts, type ReportEntry } from '#shared/questions/report.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

type Job = { text: EncodedText; facts: CheckFacts; lang: Plan['lang'] | undefined }

export const findings = ({ text, facts, lang }: Job): ReportEntry[] => checkDoc(decode(text), facts, lang)
