/** Templates for committees outside China. Only the English screen offers them. */
export const ASSOCIATION_TEMPLATES = {
  parents: {
    label: 'Parents’ association plan',
    text: `Parents' association plan {year}

Guiding principles
We bring families together and pay for the extras that the school's budget cannot cover.

Goals
1. Sign up 60 families by October (Owner: Secretary)
2. Recruit 12 new volunteers by December (Owner: Chair)
3. Hold 3 family events by December (Owner: Events lead)

Schedule
January:
Agree on a wish list with the head teacher (Owner: Chair)
March:
Family quiz night (Owner: Events lead; Budget: £150)
June:
Summer fair (Owner: Events lead; Budget: £600)
September:
1. Welcome coffee for new parents (Owner: Secretary; Budget: £40)
2. Second-hand uniform sale (Owner: Treasurer)
October:
Annual general meeting (Owner: Chair)
December:
Winter craft afternoon (Owner: Events lead; Budget: £200)
`,
  },
  residents: {
    label: 'Residents’ association plan',
    text: `Residents' association plan {year}

Guiding principles
We speak for the people who live here, and look after the places that we share.

Goals
1. Recruit 25 new members by December (Owner: Secretary)
2. Hold 2 clean-up days by October (Owner: Vice-chair)
3. Plant at least 10 trees by November (Owner: Vice-chair)

Schedule
February:
Ask residents what needs repair (Owner: Secretary; Budget: £60)
March:
Spring clean-up day (Owner: Vice-chair; Budget: £80)
May:
Annual general meeting (Owner: Chair; Budget: £50)
July:
Street party (Owner: Events lead; Budget: £400)
September:
Walk the streets with the council to list faults (Owner: Chair)
October:
Autumn clean-up day (Owner: Vice-chair; Budget: £80)
November:
Tree planting (Owner: Vice-chair; Budget: £350)
`,
  },
  branch: {
    label: 'Union branch plan',
    text: `Union branch plan {year}

Guiding principles
We stand together for fair pay and safe work, and no member faces a problem alone.

Goals
1. Recruit 40 new members by December (Owner: Membership officer)
2. Train 6 new workplace representatives by June (Owner: Education officer)
3. Carry out 2 safety inspections by October (Owner: Safety officer)

Schedule
January:
Survey members on pay and workload (Owner: Branch secretary)
February:
Annual general meeting (Owner: Chair; Budget: £120)
March:
Submit the pay claim (Owner: Branch secretary)
April:
Spring safety inspection (Owner: Safety officer)
June:
Course for new representatives (Owner: Education officer; Budget: £900)
September:
Recruitment stall for new staff (Owner: Membership officer; Budget: £250)
October:
Autumn safety inspection (Owner: Safety officer)
`,
  },
}

export type AssociationName = keyof typeof ASSOCIATION_TEMPLATES

export const ASSOCIATION_NAMES = Object.keys(ASSOCIATION_TEMPLATES) as AssociationName[]

export const isAssociationName = (name: string): name is AssociationName => name in ASSOCIATION_TEMPLATES
