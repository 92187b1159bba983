//! Parses paths into the state, such as `node(7000).role`.

use super::{
    PredicateError,
    apps::TOPICS,
    ast::{Path, Term},
    parser::Parser,
    schema::{CLUSTER, LEDGER, NODE, VIEW},
};

impl Parser<'_> {
    /// Parses the rest of a path that begins with `name`. Returns `None` if no path begins that
    /// way.
    pub(super) fn path(
        &mut self,
        name: &str,
        ledger: bool,
    ) -> Result<Option<Path>, PredicateError> {
        if let Some(topic) = TOPICS.iter().find(|topic| topic.name == name)
            && (self.is_next("(") || self.is_next("."))
        {
            let subject = self.is_next("(").then(|| self.argument()).transpose()?;
            self.expect_symbol(".")?;
            let field = self.field(topic.fields)?;
            return Ok(Some(Path::Counter { topic: topic.name, subject, field }));
        }
        if ledger && name == "app" {
            let app = self.argument()?;
            self.expect_symbol(".")?;
            return Ok(Some(Path::App(app, self.field(LEDGER)?)));
        }
        if ledger {
            return Ok(LEDGER
                .iter()
                .find(|field| **field == name)
                .map(|field| Path::Ledger(field)));
        }
        Ok(Some(match name {
            "cluster" => {
                self.expect_symbol(".")?;
                Path::Cluster(self.field(CLUSTER)?)
            }
            "node" => {
                let node = self.argument()?;
                self.expect_symbol(".")?;
                Path::Node(node, self.field(NODE)?)
            }
            "view" => self.view()?,
            "slots" => {
                let node = self.argument()?;
                if self.eat(".") {
                    self.field(&["count"])?;
                    Path::SlotCount(node)
                } else {
                    Path::Slots(node)
                }
            }
            "replicas_ok" => Path::ReplicasOk(self.argument()?),
            "voters" => Path::Voters,
            _ => return Ok(None),
        }))
    }

    /// `view(a).of(b).role`, `view(a).knows(b)`, `view(a).owner(10923)`
    fn view(&mut self) -> Result<Path, PredicateError> {
        let observer = self.argument()?;
        self.expect_symbol(".")?;
        match self.field(&["of", "knows", "owner"])? {
            "knows" => Ok(Path::Knows(observer, self.argument()?)),
            "owner" => Ok(Path::Owner(observer, self.argument()?)),
            _ => {
                let subject = self.argument()?;
                // `view(a).of(b) == fail` asks for the health.
                if !self.eat(".") {
                    return Ok(Path::Of(observer, subject, "health"));
                }
                Ok(Path::Of(observer, subject, self.field(VIEW)?))
            }
        }
    }

    fn argument(&mut self) -> Result<Box<Term>, PredicateError> {
        self.expect_symbol("(")?;
        let term = self.term()?;
        self.expect_symbol(")")?;
        Ok(Box::new(term))
    }
}
