//! Finds the student IDs in a class list: one ID on each line, or a table from a spreadsheet or a course website.

use csv_core::{ReadFieldResult, ReaderBuilder};

use super::sheet::SheetError;
use crate::model::strip_bom;

/// The headings of a column of IDs, in the form of [`heading_key`]. If a table has several, the earliest one here
/// wins. Moodle says “ID number,” Canvas says “SIS User ID,” and Gradescope says “SID.”
const ID_HEADINGS: [&str; 17] = [
    "studentid",
    "studentids",
    "studentnumber",
    "studentno",
    "idnumber",
    "sisuserid",
    "sid",
    "matrikelnummer",
    "netid",
    "id",
    "ids",
    "userid",
    "username",
    "sisloginid",
    "login",
    "emailaddress",
    "email",
];
/// Canvas ends its headings with a row that begins like this.
const CANVAS_LAST_HEADING: &str = "pointspossible";
const SEPARATORS: [u8; 3] = [b',', b';', b'\t'];

/// The IDs in a list.
#[derive(Debug, PartialEq, Eq)]
pub struct ClassList {
    /// Each ID, after the number of its line.
    pub ids: Vec<(usize, String)>,
    /// The heading of the column that they come from, if the list has headings.
    pub heading: Option<String>,
}

/// A row that isn't empty.
struct Record {
    line: usize,
    cells: Vec<String>,
}

impl Record {
    fn filled(&self) -> impl Iterator<Item = &String> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }

    fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The columns whose cells are headings for IDs, with the best one first.
    fn id_columns(&self) -> Vec<usize> {
        // In other spellings, this is somebody's name.
        let is_name = |cell: &str| cell.eq_ignore_ascii_case("sid") && cell != "SID";
        let keys: Vec<String> =
            self.cells.iter().map(|cell| if is_name(cell) { String::new() } else { heading_key(cell) }).collect();
        ID_HEADINGS.iter().filter_map(|heading| keys.iter().position(|key| key == heading)).collect()
    }
}

impl ClassList {
    pub fn read(text: &str) -> Result<ClassList, SheetError> {
        let text = strip_bom(text).replace("\r\n", "\n").replace('\r', "\n");
        let tables = SEPARATORS.map(|separator| records(&text, separator));
        // Names such as “Lee, Ann” contain commas, so the separator that reveals a heading is the right one.
        let fit = |table: &Vec<Record>| {
            let split = || table.iter().filter(|record| record.filled().count() > 1);
            (split().any(|record| !record.id_columns().is_empty()), split().count())
        };
        let mut table = tables.into_iter().max_by_key(fit).unwrap_or_default();
        // A quote that is never closed makes one cell of all the lines after it.
        let has_swallowed = |record: &&Record| record.cells.last().is_some_and(|cell| cell.contains('\n'));
        if let Some(last) = table.last().filter(has_swallowed).filter(|_| text.matches('"').count() % 2 == 1) {
            return Err(SheetError::OpenQuote(last.line));
        }

        // Excel names the separator in a first line such as `sep=;`.
        if text.starts_with("sep=") && !table.is_empty() {
            table.remove(0);
        }

        // Titles may come before the headings, but a row that is as wide as the headings would be a student.
        let start = table.iter().position(|record| !record.id_columns().is_empty());
        let Some((titles, [headings, rows @ ..])) = start.map(|start| table.split_at(start)) else {
            return ClassList::without_headings(&table);
        };
        if titles.iter().any(|title| title.filled().count() >= headings.filled().count()) {
            return Err(SheetError::LateHeading(headings.line));
        }
        let is_last_heading = |record: &Record| heading_key(record.cell(0)) == CANVAS_LAST_HEADING;
        let rows = &rows[rows.iter().take(2).position(is_last_heading).map_or(0, |last| last + 1)..];
        // The headings come again where the lists of two sections were joined.
        let rows: Vec<&Record> = rows.iter().filter(|row| row.cells != headings.cells).collect();

        // Course websites export a column even if the school doesn't use it.
        let is_used = |column: &usize| rows.iter().any(|row| !row.cell(*column).is_empty());
        let column = headings.id_columns().into_iter().find(is_used).ok_or(SheetError::Students)?;
        let heading = headings.cell(column);
        let id = |row: &&Record| match row.cell(column) {
            "" => Err(SheetError::MissingId(row.line, heading.to_owned())),
            // A separator inside a cell would have moved the ID to another column.
            _ if row.cells.iter().skip(headings.cells.len()).any(|cell| !cell.is_empty()) => {
                Err(SheetError::ExtraCells(row.line))
            }
            id => Ok((row.line, id.to_owned())),
        };
        Ok(ClassList { ids: rows.iter().map(id).collect::<Result<_, _>>()?, heading: Some(heading.to_owned()) })
    }

    fn without_headings(table: &[Record]) -> Result<ClassList, SheetError> {
        let id = |record: &Record| match record.filled().collect::<Vec<_>>()[..] {
            [id] => Ok((record.line, id.clone())),
            _ => Err(SheetError::Columns(record.line)),
        };
        Ok(ClassList { ids: table.iter().map(id).collect::<Result<_, _>>()?, heading: None })
    }

    /// A sentence that says which part of the list was used, unless all of it was.
    pub fn remark(&self) -> Option<String> {
        let heading = self.heading.as_ref()?;
        let (line, _) = self.ids.first()?;
        Some(format!("The IDs come from the column “{heading},” starting on line {line}."))
    }
}

/// A heading in lowercase, without spaces and punctuation.
fn heading_key(cell: &str) -> String {
    cell.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

fn records(text: &str, separator: u8) -> Vec<Record> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let mut input = text.as_bytes();
    let mut buffer = vec![0; input.len() + 1];
    let mut length = 0;
    let mut records = Vec::new();
    let mut record = Record { line: 0, cells: Vec::new() };
    loop {
        // The reader passes over empty lines at the beginning of a record.
        if record.line == 0 {
            record.line = reader.line() as usize + input.iter().take_while(|byte| **byte == b'\n').count();
        }
        let (result, read, written) = reader.read_field(input, &mut buffer[length..]);
        input = &input[read..];
        length += written;
        let record_end = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::InputEmpty => continue,
            ReadFieldResult::OutputFull | ReadFieldResult::End => return records,
        };

        // A list of one column may still have quotes and separators, which a spreadsheet adds for its empty columns.
        let cell = String::from_utf8_lossy(&buffer[..std::mem::take(&mut length)]);
        let is_padding = |letter: char| letter.is_whitespace() || "\",;".contains(letter);
        record.cells.push(cell.trim_matches(is_padding).to_owned());
        if record_end {
            let finished = std::mem::replace(&mut record, Record { line: 0, cells: Vec::new() });
            if finished.filled().next().is_some() {
                records.push(finished);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(text: &str) -> Result<String, SheetError> {
        Ok(ClassList::read(text)?.ids.into_iter().map(|(_, id)| id).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn the_column_of_ids_is_found_in_any_table() {
        for text in [
            "ID,Name\nann7,Ann\nbo12,Bo",
            "Student ID\nann7\n\nbo12\n",
            "Name;Student-ID\r\nLee, Ann;ann7\r\nWu, Bo;bo12\r\n;\r\n",
            "Name\tNetID\nLee, Ann\tann7\nWu, Bo\tbo12",
            "sep=;\nID;Name\nann7;Ann\nID;Name\nbo12;Sid",
            "CS 425,\n\nName, ID\n\"Lee,\nAnn\", ann7\n\"Wu, \"\"Bo\"\"\", bo12",
            "First name,Last name,ID number,Email address\nAnn,Lee,ann7,a@example.org\nBo,Wu,bo12,b@example.org",
            "First name,ID number,Username\nAnn,,ann7\nBo,,bo12",
            "Student,ID,SIS User ID,HW\n,,,Manual Posting\n    Points Possible,,,10\nAnn,1,ann7,\nBo,2,bo12,",
            "Name,SID,Email\nAnn,ann7,a@example.org\nBo,bo12,b@example.org",
        ] {
            assert_eq!(ids(text).as_deref(), Ok("ann7 bo12"), "{text}");
        }
        assert_eq!(ids("sid\nann").as_deref(), Ok("sid ann"));
    }

    #[test]
    fn a_list_is_refused_if_a_student_could_be_lost() {
        assert_eq!(ids("ann7,Ann\nbo12,Bo"), Err(SheetError::Columns(1)));
        assert!(matches!(ids("Name,ID,Note\nAnn,ann7,\"late\nBo,bo12,x\nCy,cy3,y"), Err(SheetError::OpenQuote(_))));
        assert_eq!(ids("ID,Name\nann7,Ann\n\n,Bo"), Err(SheetError::MissingId(4, "ID".to_owned())));
        assert_eq!(ids("Name,ID\nLee, Ann,ann7"), Err(SheetError::ExtraCells(2)));
        assert_eq!(ids("ann7\nID\nbo12"), Err(SheetError::LateHeading(2)));
    }

    #[test]
    fn the_remark_names_the_column() {
        let remark = |text| ClassList::read(text).unwrap().remark();
        assert_eq!(remark("Name,SID\nAnn,7").unwrap(), "The IDs come from the column “SID,” starting on line 2.");
        assert_eq!(remark("ann"), None);
    }
}
