//! Sends each request to itself, and then hands it on unchanged.

use crate::kata::*;
use dojo::Json;

#[derive(Data)]
pub enum Message {
    Scalars(String, i64, f64, bool),
    Others(Json, Vec<String>, Option<i64>, Option<Vec<f64>>),
    First,
    Second,
}

pub struct Node(Env);

impl Kata for Node {
    fn new(env: Env) -> Self {
        Node(env)
    }

    fn from(&mut self, text: String, integer: i64, number: f64, truth: bool) {
        self.0.send(self.0.id(), Message::Scalars(text, integer, number, truth));
    }

    fn list(&mut self, json: Json, texts: Vec<String>, integer: Option<i64>, numbers: Option<Vec<f64>>) {
        self.0.send(self.0.id(), Message::Others(json, texts, integer, numbers));
    }

    fn get_id(&mut self) {
        self.0.send(self.0.id(), Message::First);
    }

    fn get_id_(&mut self) {
        self.0.send(self.0.id(), Message::Second);
    }

    fn receive(&mut self, _: i64, message: Message) {
        match message {
            Message::Scalars(text, integer, number, truth) => self.0.new_(text, integer, number, truth),
            Message::Others(json, texts, integer, numbers) => self.0.save_(&json, texts, integer, numbers),
            Message::First => self.0.set_timer_(),
            Message::Second => self.0.env(),
        }
    }
}
